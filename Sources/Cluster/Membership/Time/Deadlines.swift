/// All timeouts of membership and ownership, and the guarantees that result from them.
///
/// `DeadlinesTests` checks each guarantee as an inequality over these fields:
///
/// - a killed process is found dead within 200 ms: its sockets close at once, the peer connects again at once and is
///   refused (`reconnectBound`), and `refusalGrace` later it is dead;
/// - a stopped process (it accepts connections and answers nothing) is found dead within 3 s in a small cluster, so
///   that its slots are served elsewhere within 4 s;
/// - a node that is cut off steps down, and the rest serves its slots, within 5 s;
/// - a stopped owner serves no read that is older than `freshness`, and nobody else serves the slot before that is over.
public struct Deadlines: Sendable, Equatable {
  // MARK: Probing

  /// How often a node probes the next member of its round (SWIM §3.1, T'). Default 200 ms; times `1 + localHealth`.
  ///
  /// Less: a failure is found sooner; more messages, and a slow peer is suspected sooner. More: the reverse. Each
  /// member is probed once in an interval on average, whatever the cluster's size.
  public var probeInterval: Duration = .milliseconds(200)

  /// How long a direct ping may take before others are asked to ping too. Default 80 ms; times `1 + localHealth`.
  ///
  /// At least the 99th percentile of a round trip between peers, a busy machine's scheduling included. Less: needless
  /// ping requests. More: less time for the indirect way, as both must fit into `probeInterval`.
  public var pingTimeout: Duration = .milliseconds(80)

  /// How many members are asked to ping on this node's behalf (SWIM §3.1, k). Default 3.
  ///
  /// Fewer: a broken path between two nodes is more often taken for a dead node. More: more messages at each failure.
  public var indirectPings = 3

  /// The highest score of local health (Lifeguard §4.1, S). Default 4: everything takes up to five times as long.
  ///
  /// Higher: a slow node accuses less, but is slower to find real failures once it is well again.
  public var maxLocalHealth = 4

  /// By how much measured round trips may extend the timeouts of a probe. Default 25, enough for round trips of 2 s.
  ///
  /// Higher: a slower cluster stays together, and finds a frozen member later while it is that slow.
  public var maxSlowdown = 25.0

  /// How long a member that is new or has returned may miss probes, unless it has responded to one. Default 3 s.
  ///
  /// Both sides must first dial and verify each other. Less: each join causes suspicions. More: a member that freezes
  /// just after it has joined is found later.
  public var connectGrace: Duration = .seconds(3)

  /// How long after `connectGrace` a member that accepts no connections is suspected. Default 1 s; an assumption, not a
  /// timer. Until then no slot is handed to a member that has not responded to a probe.
  public var suspectedWithin: Duration = .seconds(1)

  /// The interval of `SendBudget`. Default 200 ms; longer while round trips are slow.
  public var budgetInterval: Duration = .milliseconds(200)

  /// A gap between two events after which a node assumes that it was stopped. Default 600 ms.
  ///
  /// It is woken at least every `probeInterval`. Less: too careful on a busy machine. More: a node that was stopped
  /// briefly acts on suspicions whose refutations it has not read yet.
  public var pauseThreshold: Duration = .milliseconds(600)

  // MARK: Suspicion

  /// The suspicion timeout once enough members have confirmed it (Lifeguard §4.2, Min). Default 1 s; times
  /// max(1, log₁₀ n) and `1 + localHealth`.
  ///
  /// At least `freshness`: whoever claims the slots of a stopped node must not do so while it may still serve reads.
  /// Less: more false deaths. More: a longer stall when a machine freezes or is cut off.
  public var suspicionMin: Duration = .seconds(1)

  /// The suspicion timeout of a single accuser (Lifeguard §4.2, Max). Default 2 s; scaled like `suspicionMin`.
  ///
  /// In a cluster of two this is what counts, as nobody can confirm.
  public var suspicionMax: Duration = .seconds(2)

  /// How many confirmations bring the timeout down to `suspicionMin` (Lifeguard §4.2, K). Default 2; fewer in a
  /// cluster that has fewer other members.
  public var confirmations = 2

  /// How many members on average probe a suspect that they hear of, to confirm it. Default 6.
  ///
  /// Fewer: confirmations wait for regular probes. More: a slow member gets more pings, and becomes slower.
  public var confirmers = 6

  /// How long after a refused connection a member is dead, if a helper does not reach it either. Default 100 ms. It is the kernel
  /// that refuses, so the member is not just slow. Round trips only extend it if the member has refuted a refusal before.
  ///
  /// Less: no time for an indirect ping to show that only this node is refused. More: each kill stalls rooms for
  /// longer.
  public var refusalGrace: Duration = .milliseconds(100)

  /// How long refusals by a member are ignored after one was refuted. Default 5 s.
  ///
  /// It keeps a firewall that refuses one node's connections from killing a live member repeatedly.
  public var refusalDistrust: Duration = .seconds(5)

  /// The time to notice a closed connection, reconnect and be refused. Default 50 ms; measured, not a timer.
  public var reconnectBound: Duration = .milliseconds(50)

  // MARK: Gossip

  /// The shortest time between two rounds of gossip while there is news. Default 50 ms. The first news goes at once.
  ///
  /// Less: news spreads faster, in more messages. More: the reverse; everything else also carries news along.
  public var gossipInterval: Duration = .milliseconds(50)

  /// To how many members a round of gossip goes. Default 3.
  public var gossipFanout = 3

  /// How many members are told at once what a process has claimed, besides gossip. Default 16; fewer while round trips
  /// are slow.
  ///
  /// Fewer: in a large cluster more gateways wait for a round of gossip while a room moves. More: more messages at each
  /// claim, most of them redundant.
  public var toldAtOnce = 16

  /// Each news is sent this many times ⌈log₂(n + 1)⌉ times (SWIM §4.1, λ). Default 3.
  ///
  /// Fewer: some members learn it from a full exchange only. More: the same news again and again.
  public var retransmitFactor = 3

  /// How often full state is exchanged with a random member. Default 10 s; `reconnectInterval` while a slot's owner is
  /// unknown.
  ///
  /// It repairs what gossip missed. Less: tens of kilobytes more often. More: missed news stays missed for longer.
  public var pushPullInterval: Duration = .seconds(10)

  /// How often a seed that is not a member yet, or a dead member, is tried again. Default 1 s.
  ///
  /// Bounds how long a healed partition goes unnoticed. One message each time.
  public var reconnectInterval: Duration = .seconds(1)

  /// How long a dead member's address is dialed. Default 1 min; without a live node, as long as it is remembered.
  ///
  /// After that the two find each other by their heartbeats. More: connection attempts to pods that are gone.
  public var redialTimeout: Duration = .seconds(60)

  /// How long dead members are remembered. Default 1 h.
  ///
  /// Less: an old message may bring back a forgotten member until it is suspected again. More: memory, and larger
  /// exchanges.
  public var tombstoneRetention: Duration = .seconds(3600)

  // MARK: The store's evidence
  // `SlotGovernor` adds the store's measured latency to the ages and graces below.

  /// How often a node looks for changes of slots and heartbeats in the store. Default 400 ms.
  ///
  /// With `readingBound` at most `freshness`. Less: more load on the store. More: reads fail when one reading is slow.
  public var readingInterval: Duration = .milliseconds(400)

  /// How long a read of the store takes normally. Default 500 ms; an assumption, not a timer. While reads take longer,
  /// a node asks the store before each read. Anything written this long after a node died was not written by it.
  public var readingBound: Duration = .milliseconds(500)

  /// How long after the start of its last successful read of the store a node may serve reads. Default 1 s.
  ///
  /// Less: reads fail whenever the store is slow. More: a deposed owner serves old state for longer.
  public var freshness: Duration = .seconds(1)

  /// How often a node writes its heartbeat. Default 750 ms.
  ///
  /// Less: more writes. More: fewer of them may fail before a node is forgotten.
  public var heartbeatInterval: Duration = .milliseconds(750)

  /// The age up to which heartbeats are not told apart while no member changes its status. Default 1.25 s.
  ///
  /// With `freshness` at most `heartbeatFresh`, so that it changes no decision. Less: a slow write makes all nodes read
  /// all heartbeats.
  public var heartbeatPunctual: Duration = .milliseconds(1250)

  /// The maximum age of a heartbeat that counts for the majority. Default 2.5 s: two writes may fail.
  ///
  /// Less: with a slow store nodes forget each other, and a minority may take itself for the whole. More: if half of
  /// the nodes freeze, the rest claims nothing for longer.
  public var heartbeatFresh: Duration = .milliseconds(2500)

  /// The age of a heartbeat from which on a node's slots may be claimed even if gossip says that it lives, because it
  /// cannot write. Default 4 s, five writes.
  ///
  /// Less: a node whose writes fail briefly loses its slots. More: the rooms of a node that is cut off from the store
  /// alone stand still for longer.
  public var heartbeatDead: Duration = .seconds(4)

  /// How often a process checks that its peers still write to its store. Default 1 s.
  ///
  /// With `heartbeatPunctual` well below `heartbeatDead`, so that a node on another store is ignored before it claims
  /// slots there. Less: more reads.
  public var verificationInterval: Duration = .seconds(1)

  /// How long a gateway without a store waits for its own store's nodes before it follows another store. Default 10 s.
  ///
  /// Less: a stray node gets its clients during a short outage. More: it serves later after a restore.
  public var storeSwitchDelay: Duration = .seconds(10)

  // MARK: Ownership

  /// How long a node may be without a majority before it steps down. Default 2.5 s.
  ///
  /// At least `heartbeatFresh`. Then a node whose peers have died or frozen keeps its slots, because their heartbeats
  /// are old by then. Only a node whose peers keep writing, out of its reach, steps down. More: a side that is cut off
  /// accepts operations whose writes will be refused for longer.
  public var stepDownGrace: Duration = .milliseconds(2500)

  /// How long a node that had stepped down and reaches a majority again claims nothing from members that it considers
  /// dead. After a shorter time in a minority, or a gap in its reads of the store, it waits only for members that still
  /// write heartbeats. Default 2 s.
  ///
  /// At least `reconnectInterval` and some rounds of gossip, which others may take to be heard from again. Less: it
  /// takes slots from live nodes. More: if a node dies in that time, its slots wait.
  public var returnGrace: Duration = .seconds(2)

  /// How long a member must be alive before slots are handed to it. Default 2 s.
  ///
  /// Less: slots move along with a member that comes and goes. More: a new node idles for longer.
  public var rebalanceDelay: Duration = .seconds(2)

  /// How many slots are being handed off at once, by a draining node, or by all nodes together to a new one. Default 8.
  ///
  /// Fewer: rebalancing takes longer. More: more rooms stand still at the same time.
  public var handOffsAtOnce = 8

  /// A slow store gets `handOffsAtOnce` for each such span of its latency, up to `maxHandOffFactor` times. Default 100 ms.
  ///
  /// More: with a slow store, a drain does not end within `drainLimit`. Less: more rooms stand still at the same time.
  public var handOffLatency: Duration = .milliseconds(100)
  public var maxHandOffFactor = 16

  /// The delay between two hand-offs, by a draining node, or by all nodes together to a new one. Missed ones are caught
  /// up. Default 5 ms.
  ///
  /// Less: more rooms stand still at the same time. More: rebalancing takes longer.
  public var handOffInterval: Duration = .milliseconds(5)

  /// How many rooms are handed off per second, by a draining node, or by all nodes together to a new one. Default 300;
  /// more in a drain that would otherwise take longer than `drainTarget`.
  ///
  /// Less: rebalancing takes longer. More than other nodes can load: rooms stand still while they wait.
  public var roomsHandedOffPerSecond = 300.0

  /// How long a drain should take at most. Default 30 s.
  ///
  /// Less: the rooms of a large node stand still for longer. More: restarts take longer, and whoever stops processes
  /// must wait.
  public var drainTarget: Duration = .seconds(30)

  /// How long a drain may take when the process stops. Default 35 s.
  ///
  /// More than `drainTarget`. Less: the remaining rooms are finished here, and stand still until others claim them.
  /// More: the process stops later.
  public var drainLimit: Duration = .seconds(35)

  /// How long the remaining rooms may take to finish when the process stops. Default 10 s.
  ///
  /// Less: with a slow store fewer snapshots are saved, and others replay more. More: a hanging disk delays the end.
  public var finishLimit: Duration = .seconds(10)

  /// Over how much time a stopping process spreads the closing of its clients' connections. Default 5 s.
  ///
  /// Less: more of them reconnect elsewhere at the same moment. More: the process stops later.
  public var goodbyeLimit: Duration = .seconds(5)

  /// When a stopping process ends at the latest. Default 55 s.
  ///
  /// More than `drainLimit`, `finishLimit` and `goodbyeLimit` together. Whoever stops processes must wait longer than
  /// this.
  public var endLimit: Duration = .seconds(55)

  /// How long a released slot counts as being handed off. Default 1 s.
  ///
  /// Less: more slots are handed off than others claim. More: a slot that nobody claims delays the rest.
  public var claimWithin: Duration = .seconds(1)

  /// How long a slot may be without a live owner before other nodes adopt it. Default 3 s.
  ///
  /// It covers nodes that disagree about placement. Less: slots move twice in a slow failover. More: they wait longer.
  public var orphanTimeout: Duration = .seconds(3)

  /// How long a node keeps a slot that it has claimed for that reason. Default 5 s, doubled each time up to
  /// `adoptionHoldMax`, or until placement changes.
  ///
  /// Less: the slot's rooms stall again sooner if its next owner still cannot claim. More: shares stay uneven for longer.
  public var adoptionHold: Duration = .seconds(5)
  public var adoptionHoldMax: Duration = .seconds(300)

  /// How long a node waits to claim or hand off slots before it logs the cause. Default 5 s.
  public var waitWarning: Duration = .seconds(5)

  /// How long a slot is left to the node to which an operator moves it. Default 5 s.
  ///
  /// Less: a slot whose rooms take long to finish returns to its place. More: a slot whose move failed is not served
  /// for longer.
  public var moveWithin: Duration = .seconds(5)

  /// How many slots one claim contains. Default 512.
  ///
  /// Fewer: a failover takes more transactions. More: a transaction locks more rows.
  public var claimsAtOnce = 512

  /// How long a slot is left alone after a refused claim or a quick loss. Default 250 ms, doubled each time up to
  /// `claimBackoffMax`, plus a random part.
  ///
  /// Less: nodes with different views take a slot from each other more often. More: a slot is not served for longer.
  public var claimBackoff: Duration = .milliseconds(250)
  public var claimBackoffMax: Duration = .seconds(10)

  /// A slot that is lost sooner than this after it was won is contended. Default 10 s. After twice that time without a
  /// loss its backoff starts again.
  public var contentionWindow: Duration = .seconds(10)

  public init() {}

  /// The longest time in which a healthy node finds a silent member dead, in a cluster of `members`: the member is the
  /// last of a round, one probe is missed, and nobody confirms.
  public func detectionBound(members: Int) -> Duration {
    probeInterval * (2 * max(1, members - 1) - 1) + probeInterval + suspicionMax * Self.sizeFactor(members: members)
  }

  /// max(1, log₁₀ n).
  static func sizeFactor(members: Int) -> Double {
    max(1, FixedPoint.log2(of: members) / 3.321928094887362)
  }
}
