/// From where guests reach the server.
enum Reach {
  case domain(CaddySite)
  /// With this machine's address there, if the owner has named it.
  case localNetwork(HostName?)
}
