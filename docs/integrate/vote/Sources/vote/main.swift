import StonepotRooms
import VoteRules

await Vote.main()
