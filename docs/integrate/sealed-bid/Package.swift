// swift-tools-version: 6.2
import PackageDescription

let package = Package(
  name: "sealed-bid",
  // In a package of your own: .package(url: "…/stonepot", branch: "main")
  dependencies: [.package(name: "stonepot", path: "../../..")],
  targets: [
    .executableTarget(name: "sealed-bid", dependencies: [.product(name: "StonepotRooms", package: "stonepot")])
  ]
)
