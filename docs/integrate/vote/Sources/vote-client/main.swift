// Votes for each place that you type. usage: vote-client ws://127.0.0.1:1999/parties/vote/ROOM NAME
import StonepotClient
import VoteRules

let room = try Vote.connect(to: CommandLine.arguments[1], as: CommandLine.arguments[2])
print("Choose from", try await room.state.places)
while let place = readLine() {
  do {
    try await room.send(.vote(place: place))
    print("Votes:", try await room.state.votes.values.joined().sorted())
  } catch let rejection as Rejection {
    print("Refused:", rejection.message)
  }
}
room.close()
