// swift-tools-version: 6.2
import PackageDescription

/// Whether `make profile` builds a program that counts how often each branch runs.
let isRecording = Context.environment["STONEPOT_PROFILE"] == "record"

/// Release builds optimize the branches that ran most often under load; see docs/decisions/optimization.md.
#if compiler(>=6.3)
  let profile = [
    // Otherwise files that have not changed keep the code for the last profile.
    "-Xfrontend", "-disable-incremental-llvm-codegen",
    "-Xfrontend",
    "-ir-profile-" + (isRecording ? "generate" : "use=\(Context.packageDirectory)/benchmarks/stonepot.profdata"),
  ]
#else
  let profile: [String] = []
#endif

/// Only for `.ci/run`: a deprecation in a dependency or a newer compiler must not stop a user's build.
let warnings: [SwiftSetting] =
  Context.environment["WARNINGS_AS_ERRORS"] == "1" ? [.treatAllWarnings(as: .error)] : []

let settings: [SwiftSetting] =
  warnings + [
    .enableUpcomingFeature("ExistentialAny"),
    .enableUpcomingFeature("MemberImportVisibility"),
    .enableUpcomingFeature("InternalImportsByDefault"),
    // Specializes the rooms' generic code for orders; see docs/decisions/optimization.md.
    .unsafeFlags(["-cross-module-optimization"] + profile, .when(configuration: .release)),
  ]

/// Optimized in debug builds, too, where the tests win the time back; see docs/decisions/builds.md.
let optimized = settings + [.unsafeFlags(["-O"], .when(configuration: .debug))]

/// Puts Swift's runtime into a released program, so that it runs where there is no toolchain. The libraries named here are
/// those that Foundation needs and does not name itself; lld takes them in any order. `--disable-new-dtags`
/// lets the libraries beside the program find each other, too.
let withRuntime = LinkerSetting.unsafeFlags(
  [
    "-static-stdlib", "-use-ld=lld", "-lCoreFoundation", "-l_FoundationCShims", "-l_FoundationCollections",
    "-l_FoundationICU", "-Xlinker", "--disable-new-dtags",
  ] + (isRecording ? ["-Xclang-linker", "-fprofile-generate"] : []), .when(platforms: [.linux], configuration: .release)
)

let heap = Target.Dependency.product(name: "HeapModule", package: "swift-collections")
let collections = Target.Dependency.product(name: "DequeModule", package: "swift-collections")
let crypto = Target.Dependency.product(name: "Crypto", package: "swift-crypto")
let logging = Target.Dependency.product(name: "Logging", package: "swift-log")
let metrics = Target.Dependency.product(name: "Metrics", package: "swift-metrics")
let coreMetrics = Target.Dependency.product(name: "CoreMetrics", package: "swift-metrics")
let tracing = Target.Dependency.product(name: "Tracing", package: "swift-distributed-tracing")
let nio: [Target.Dependency] = [
  .product(name: "NIOCore", package: "swift-nio"),
  .product(name: "NIOPosix", package: "swift-nio"),
  .product(name: "NIOHTTP1", package: "swift-nio"),
  .product(name: "NIOWebSocket", package: "swift-nio"),
]

let records: [Target.Dependency] = [
  "RecordTypes", "Images", "PaymentProviders", "Billing", "RecordCore", "Tenants", "Customers", "MenuImport",
  "Dictation", "Orders", "BackOffice",
]

/// One of `records`. All of them may use an order's values and their JSON.
func recordTarget(_ name: String, _ dependencies: [Target.Dependency]) -> Target {
  .target(
    name: name, dependencies: dependencies + ["Wire", "Ordering", "RoomCore", "JSONText"], swiftSettings: settings)
}

/// The room cluster, which knows no food.
let cluster: [Target] = [
  .target(name: "StonepotVersion", swiftSettings: settings),
  .target(name: "JSONText", swiftSettings: optimized),
  .target(name: "RoomCore", dependencies: ["JSONText"], swiftSettings: optimized),
  .target(
    name: "Traces", dependencies: ["RoomCore", "JSONText", logging, metrics, tracing], swiftSettings: settings),
  .target(name: "Membership", dependencies: ["RoomCore"], swiftSettings: optimized),
  .target(
    name: "HostnameVerification",
    dependencies: [
      .product(name: "NIOCore", package: "swift-nio"),
      .product(name: "NIOSSL", package: "swift-nio-ssl"),
      .product(name: "NIOTLS", package: "swift-nio"),
      .product(name: "SwiftASN1", package: "swift-asn1"),
    ],
    swiftSettings: settings),
  .target(
    name: "Outgoing",
    dependencies: [
      "HostnameVerification", "RoomCore", "Traces", crypto, logging, metrics, tracing,
      .product(name: "NIOCore", package: "swift-nio"),
      .product(name: "NIOHTTP1", package: "swift-nio"),
      .product(name: "NIOPosix", package: "swift-nio"),
      .product(name: "NIOSSL", package: "swift-nio-ssl"),
      .product(name: "NIOTLS", package: "swift-nio"),
    ],
    swiftSettings: settings),
  .systemLibrary(name: "CPostgres", pkgConfig: "libpq", providers: [.apt(["libpq-dev"])]),
  .systemLibrary(name: "CSQLite", pkgConfig: "sqlite3", providers: [.apt(["libsqlite3-dev"])]),
  .target(
    name: "Store",
    dependencies: ["RoomCore", "JSONText", "CPostgres", "CSQLite", collections, logging],
    swiftSettings: settings),
  .target(
    name: "Rooms",
    dependencies: ["RoomCore", "JSONText", "Store", "Traces", collections, logging, metrics, coreMetrics],
    swiftSettings: settings),
  .target(
    name: "Link",
    dependencies: [
      "RoomCore", "Membership", "Outgoing", "Store", "Rooms", logging, metrics, coreMetrics,
      crypto,
      .product(name: "SwiftASN1", package: "swift-asn1"),
      .product(name: "X509", package: "swift-certificates"),
      .product(name: "NIOCore", package: "swift-nio"),
      .product(name: "NIOPosix", package: "swift-nio"),
      .product(name: "NIOSSL", package: "swift-nio-ssl"),
    ],
    swiftSettings: settings),
  .target(
    name: "Gateway",
    dependencies: [
      "JSONText", "RoomCore", "Store", "Rooms", "Link", "Traces", tracing, collections, logging, metrics, coreMetrics,
      .product(name: "Hummingbird", package: "hummingbird"),
      .product(name: "HummingbirdCore", package: "hummingbird"),
      .product(name: "NIOHTTPTypes", package: "swift-nio-extras"),
      .product(name: "NIOHTTPTypesHTTP1", package: "swift-nio-extras"),
      .product(name: "NIOHTTPTypesHTTP2", package: "swift-nio-extras"),
      .product(name: "NIOHTTP2", package: "swift-nio-http2"),
      .product(name: "NIOSSL", package: "swift-nio-ssl"),
      .product(name: "NIOTLS", package: "swift-nio"),
      .product(name: "HTTPTypes", package: "swift-http-types"),
      crypto,
      .product(name: "JWTKit", package: "jwt-kit"),
      .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
    ] + nio,
    swiftSettings: settings),
  .target(name: "CCrashHandler"),
  .target(
    name: "Server",
    dependencies: [
      "CCrashHandler", "StonepotVersion", "JSONText", "RoomCore", "Traces", "Membership", "Outgoing", "Store", "Rooms",
      "Link",
      "Gateway", "CSQLite", logging, metrics,
      .product(name: "NIOSSL", package: "swift-nio-ssl"),
      .product(name: "ArgumentParser", package: "swift-argument-parser"),
      .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
      .product(name: "UnixSignals", package: "swift-service-lifecycle"),
      .product(name: "SystemPackage", package: "swift-system"),
    ] + nio,
    swiftSettings: settings),
  .target(name: "StonepotRules", dependencies: ["JSONText", "RoomCore", logging], swiftSettings: settings),
  .target(name: "CClientFiles"),
  .target(
    name: "StonepotClient",
    dependencies: [
      "HostnameVerification", "StonepotRules", "JSONText", "RoomCore", collections,
      .product(name: "NIOSSL", package: "swift-nio-ssl"),
    ] + nio,
    swiftSettings: settings),
  .target(
    name: "StonepotRooms",
    dependencies: [
      "CClientFiles", .product(name: "HTTPTypes", package: "swift-http-types"),
      "StonepotRules", "JSONText", "RoomCore", "Rooms", "Link", "Gateway", "Server", "Store", "Outgoing", collections,
      logging,
      .product(name: "ArgumentParser", package: "swift-argument-parser"),
      .product(name: "Hummingbird", package: "hummingbird"),
      .product(name: "NIOCore", package: "swift-nio"),
      .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
    ],
    swiftSettings: settings),
]

/// Group ordering on it.
let restaurant: [Target] = [
  .target(name: "Ordering", dependencies: ["RoomCore", "JSONText"], swiftSettings: settings),
  .systemLibrary(name: "CExpat", pkgConfig: "expat", providers: [.apt(["libexpat1-dev"])]),
  .systemLibrary(name: "CZip", pkgConfig: "libzip", providers: [.apt(["libzip-dev"])]),
  .target(name: "Spreadsheets", dependencies: ["CExpat", "CZip", "JSONText"], swiftSettings: settings),
  .target(name: "Understanding", dependencies: ["Ordering", "RoomCore"], swiftSettings: settings),
  .target(
    name: "Voice",
    dependencies: [
      "JSONText", "RoomCore", "Outgoing", collections, logging, crypto,
      .product(name: "JWTKit", package: "jwt-kit"), .product(name: "NIOSSL", package: "swift-nio-ssl"),
    ] + nio,
    swiftSettings: settings),
  .target(name: "Wire", dependencies: ["Ordering", "RoomCore", "JSONText"], swiftSettings: settings),
  recordTarget("RecordTypes", [crypto]),
  recordTarget("Images", ["RecordTypes"]),
  recordTarget("PaymentProviders", ["RecordTypes", "Outgoing", crypto]),
  recordTarget("Billing", ["RecordTypes"]),
  recordTarget("RecordCore", ["RecordTypes", "Link", "Store", "Outgoing", "Traces", crypto, logging, metrics]),
  recordTarget(
    "Tenants", ["RecordCore", "PaymentProviders", "Images", "RecordTypes", "Rooms", "Store", crypto, logging]),
  recordTarget("Customers", ["Tenants", "RecordCore", "RecordTypes", "Link", "Store"]),
  recordTarget("MenuImport", ["Tenants", "RecordTypes", "Understanding", "Spreadsheets"]),
  recordTarget(
    "Dictation", ["Tenants", "RecordCore", "RecordTypes", "Store", "Understanding", "Outgoing", logging, metrics]),
  recordTarget(
    "Orders",
    [
      "Billing", "Customers", "Tenants", "RecordCore", "PaymentProviders", "RecordTypes", "Link", "Rooms", "Store",
      "Understanding", "Spreadsheets", "Outgoing", "Traces", crypto, logging, metrics,
    ]),
  recordTarget(
    "BackOffice",
    [
      "Orders", "Billing", "MenuImport", "Customers", "Tenants", "RecordCore", "RecordTypes", "Store", "Spreadsheets",
      crypto, logging,
    ]),
  .target(
    name: "Assistant",
    dependencies: records + [
      "RoomCore", "JSONText", "Ordering", "Wire", "Store", "Link", "Understanding", "Voice", logging, crypto,
    ],
    swiftSettings: settings),
  .target(name: "CServedFiles"),
  .systemLibrary(name: "CQREncode", pkgConfig: "libqrencode", providers: [.apt(["libqrencode-dev"])]),
  .systemLibrary(name: "CZlib", pkgConfig: "zlib", providers: [.apt(["zlib1g-dev"])]),
  .target(
    name: "RestaurantAPI",
    dependencies: records + [
      "CQREncode", "CServedFiles", "CZlib", "JSONText", "RoomCore", "Ordering", "Wire", "Store", "Rooms", "Link",
      "Gateway", "Outgoing", "Assistant", "Understanding", "Voice", "StonepotVersion", collections, logging, metrics,
      coreMetrics, crypto,
      .product(name: "Hummingbird", package: "hummingbird"),
      .product(name: "HTTPTypes", package: "swift-http-types"),
    ] + nio,
    swiftSettings: settings),
  .executableTarget(
    name: "stonepot",
    dependencies: records + [
      "JSONText", "RoomCore", "Membership", "Ordering", "Wire", "Store", "Rooms", "Link", "Assistant",
      "Outgoing", "Voice", "Gateway", "Server", "RestaurantAPI", "StonepotVersion", logging, metrics,
      .product(name: "ArgumentParser", package: "swift-argument-parser"),
      .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
      .product(name: "NIOCore", package: "swift-nio"),
      .product(name: "NIOHTTP1", package: "swift-nio"),
      .product(name: "NIOPosix", package: "swift-nio"),
      .product(name: "SystemPackage", package: "swift-system"),
    ],
    swiftSettings: settings, linkerSettings: [withRuntime]),
]

/// Load tests and drills. They share only the version and libpq with the server.
let loadTool: [Target] = [
  .target(name: "Processes", swiftSettings: settings),
  .systemLibrary(
    name: "CNghttp2", path: "Sources/LoadTool/CNghttp2", pkgConfig: "libnghttp2",
    providers: [.apt(["libnghttp2-dev"])]),
  .target(
    name: "Load",
    dependencies: [
      "CNghttp2", "CPostgres", "Processes", .product(name: "NIOSSL", package: "swift-nio-ssl"),
      .product(name: "Histogram", package: "hdrhistogram-swift"),
      crypto,
      .product(name: "NIOCore", package: "swift-nio"),
      .product(name: "NIOHTTP1", package: "swift-nio"),
      .product(name: "NIOPosix", package: "swift-nio"),
    ],
    path: "Sources/LoadTool", exclude: ["CNghttp2", "Command", "Processes"], swiftSettings: settings),
  .executableTarget(
    name: "stonepot-load",
    dependencies: [
      "CCrashHandler", "Load", "StonepotVersion", .product(name: "ArgumentParser", package: "swift-argument-parser"),
      .product(name: "NIOCore", package: "swift-nio"),
      .product(name: "UnixSignals", package: "swift-service-lifecycle"),
    ],
    path: "Sources/LoadTool/Command", swiftSettings: settings, linkerSettings: [withRuntime]),
]

/// What the tests of both halves share.
let testSupport: [Target] = [
  .target(name: "TestSupport", dependencies: ["Processes"], swiftSettings: settings),
  // Limits how many tests run concurrently. Every test target gets it as a dependency.
  .target(name: "TestProcess"),
  // Membership and ownership alone in virtual time, with up to hundreds of nodes.
  .target(
    name: "MembershipSimulation", dependencies: ["Membership", "RoomCore", "TestSupport", heap, collections],
    swiftSettings: optimized),
  // The contract tests for stores, and a store that fails on demand.
  .target(
    name: "StoreTesting",
    dependencies: ["Store", "RoomCore", "TestSupport", "CPostgres", "CSQLite"], swiftSettings: settings),
  // A test target, because it uses the load tool's internals.
  .testTarget(name: "WebSocketTesting", dependencies: ["Load", "TestSupport"] + nio, swiftSettings: settings),
]

/// The cluster's tests, which build no part of the restaurant.
let clusterTests: [Target] = [
  .testTarget(name: "JSONTextTests", dependencies: ["JSONText", "TestSupport"], swiftSettings: settings),
  .testTarget(name: "RoomCoreTests", dependencies: ["RoomCore", "JSONText", "TestSupport"], swiftSettings: settings),
  .testTarget(
    name: "MembershipTests", dependencies: ["Membership", "MembershipSimulation", "RoomCore", "TestSupport"],
    swiftSettings: settings),
  .testTarget(name: "TracesTests", dependencies: ["Traces", "RoomCore", logging, tracing], swiftSettings: settings),
  .testTarget(name: "HostnameVerificationTests", dependencies: ["HostnameVerification"], swiftSettings: settings),
  .testTarget(
    name: "OutgoingTests",
    dependencies: [
      "Outgoing", "RoomCore", .product(name: "NIOCore", package: "swift-nio"),
      .product(name: "NIOPosix", package: "swift-nio"),
    ],
    swiftSettings: settings),
  .executableTarget(
    name: "store-crash-child", dependencies: ["Store", "RoomCore", "TestSupport"],
    path: "Tests/Cluster/StoreCrashChild",
    swiftSettings: settings),
  .testTarget(
    name: "StoreTests",
    dependencies: ["Store", "StoreTesting", "TestSupport", "RoomCore", "store-crash-child", "CSQLite"],
    swiftSettings: settings),
  .testTarget(
    name: "RoomsTests",
    dependencies: [
      "Rooms", "StonepotRules", "Store", "StoreTesting", "TestSupport", "RoomCore", "JSONText", logging,
      .product(name: "InMemoryLogging", package: "swift-log"),
    ],
    swiftSettings: settings),
  .testTarget(
    name: "LinkTests",
    dependencies: [
      "Link", "Membership", "Rooms", "RoomCore", "Store", "TestSupport", logging, crypto,
      .product(name: "NIOCore", package: "swift-nio"),
      .product(name: "NIOPosix", package: "swift-nio"),
      .product(name: "NIOSSL", package: "swift-nio-ssl"),
    ],
    swiftSettings: settings),
  .testTarget(
    name: "StonepotRoomsTests",
    dependencies: ["StonepotRooms", "StonepotRules", "Server", "RoomCore", "JSONText", "TestSupport", logging],
    swiftSettings: settings),
  .testTarget(
    name: "StonepotClientTests",
    dependencies: [
      "StonepotClient", "StonepotRules", "JSONText", "TestSupport", .product(name: "NIOHTTP1", package: "swift-nio"),
    ],
    swiftSettings: settings),
  .testTarget(
    name: "GatewayTests",
    dependencies: [
      "Gateway", "Link", "Load", "TestSupport", coreMetrics,
      .product(name: "NIOEmbedded", package: "swift-nio"),
    ] + nio,
    swiftSettings: settings),
  .testTarget(name: "ServerTests", dependencies: ["Server", logging], swiftSettings: settings),
]

/// The restaurant's rules, records and API.
let restaurantTests: [Target] = [
  .testTarget(
    name: "OrderingTests", dependencies: ["Ordering", "RoomCore", "JSONText", "TestSupport"],
    swiftSettings: settings),
  .testTarget(
    name: "UnderstandingTests", dependencies: ["Understanding", "Ordering", "RoomCore", "TestSupport"],
    swiftSettings: settings),
  .testTarget(
    name: "VoiceTests",
    dependencies: [
      "Voice", "Outgoing", "JSONText", "RoomCore", "TestSupport", logging,
      .product(name: "NIOSSL", package: "swift-nio-ssl"),
    ] + nio,
    swiftSettings: settings),
  .testTarget(name: "SpreadsheetsTests", dependencies: ["Spreadsheets"], swiftSettings: settings),
  .testTarget(
    name: "WireTests", dependencies: ["Wire", "Ordering", "RoomCore", "JSONText", "TestSupport"],
    exclude: ["Golden"], swiftSettings: settings),
  .testTarget(
    name: "BillingTests",
    dependencies: ["Billing", "RecordTypes", "Ordering", "RoomCore", "JSONText", "TestSupport"],
    swiftSettings: settings),
  // A node with rooms and records for tests, and a receiver of webhooks.
  .target(
    name: "RecordsTesting",
    dependencies: records + [
      "Link", "Rooms", "Wire", "Ordering", "Store", "StoreTesting", "RoomCore", logging,
      .product(name: "NIOCore", package: "swift-nio"),
      .product(name: "NIOHTTP1", package: "swift-nio"), .product(name: "NIOPosix", package: "swift-nio"),
      .product(name: "NIOSSL", package: "swift-nio-ssl"),
    ],
    swiftSettings: settings),
  .testTarget(
    name: "RecordsTests",
    dependencies: records + [
      "RecordsTesting", "Link", "Rooms", "Wire", "Ordering", "Store", "StoreTesting", "RoomCore",
      "JSONText", "Spreadsheets", "Outgoing", "TestSupport", "BillingTests", "LinkTests", logging, crypto,
      .product(name: "NIOCore", package: "swift-nio"),
      .product(name: "NIOHTTP1", package: "swift-nio"),
      .product(name: "NIOPosix", package: "swift-nio"),
      .product(name: "NIOSSL", package: "swift-nio-ssl"),
    ],
    exclude: ["Golden", "Workbooks"], swiftSettings: settings),
  .testTarget(
    name: "AssistantTests",
    dependencies: records + [
      "Assistant", "RecordsTesting", "Link", "Rooms", "Wire", "Ordering", "Store", "StoreTesting",
      "RoomCore", "JSONText", "TestSupport", logging,
    ],
    exclude: ["Golden"], swiftSettings: settings),
  // Orders in the cluster's frames and journals.
  .testTarget(
    name: "OrderRoomTests",
    dependencies: [
      "JSONText", "Link", "LinkTests", "Membership", "Ordering", "RoomCore", "Rooms", "Store", "StoreTesting",
      "TestSupport", "Wire",
    ],
    swiftSettings: settings),
  .testTarget(
    name: "RestaurantAPITests",
    dependencies: records + [
      "Assistant", "Gateway", "Link", "Load", "Membership", "Ordering", "Outgoing", "RecordsTesting", "RestaurantAPI",
      "RoomCore", "Rooms", "Store", "StoreTesting", "TestSupport", "Voice", "WebSocketTesting", "Wire", "stonepot",
      logging, crypto, coreMetrics,
      .product(name: "NIOSSL", package: "swift-nio-ssl"),
      .product(name: "Hummingbird", package: "hummingbird"),
      .product(name: "HTTPTypes", package: "swift-http-types"),
      .product(name: "JWTKit", package: "jwt-kit"),
      .product(name: "NIOEmbedded", package: "swift-nio"),
    ] + nio,
    swiftSettings: settings),
]

/// Whole programs.
let systemTests: [Target] = [
  .testTarget(
    name: "ProgramTests",
    dependencies: records + [
      "Gateway", "Load", "Membership", "Ordering", "Outgoing", "RecordsTesting", "RestaurantAPI", "RestaurantAPITests",
      "RoomCore", "Rooms", "Server", "StonepotVersion", "Store", "StoreTesting", "TestSupport", "WebSocketTesting",
      "Wire", "stonepot", logging, crypto,
      .product(name: "ArgumentParser", package: "swift-argument-parser"),
      .product(name: "JWTKit", package: "jwt-kit"),
    ] + nio,
    swiftSettings: settings),
  // A cluster in virtual time, for `make simulate`.
  .executableTarget(
    name: "simulate",
    dependencies: [
      "RestaurantAPI", "Orders", "Gateway", "Link", "Rooms", "Wire", "Store", "Ordering", "Membership", "RoomCore",
      "MembershipSimulation", "TestSupport", logging, heap,
      .product(name: "NIOCore", package: "swift-nio"),
      .product(name: "NIOWebSocket", package: "swift-nio"),
    ],
    path: "Tests/System/Simulation", swiftSettings: settings),
  .testTarget(
    name: "SimulationTests", dependencies: ["simulate", "TestSupport"], swiftSettings: settings),
  .testTarget(
    name: "LoadTests",
    dependencies: ["Load", "TestSupport", "WebSocketTesting", .product(name: "NIOHTTP2", package: "swift-nio-http2")]
      + nio,
    swiftSettings: settings),
]

// A target may only depend on those before it in its folder and on those that the folder `uses`. So neither the cluster
// nor its tests can use the restaurant.
let testBase = cluster + loadTool + testSupport
let folders: [(path: String, targets: [Target], uses: [Target])] = [
  ("Sources/Cluster", cluster, []),
  ("Sources/Restaurant", restaurant, cluster),
  ("Sources/LoadTool", loadTool, cluster),
  ("Tests/Support", testSupport, cluster + loadTool),
  ("Tests/Cluster", clusterTests, testBase),
  ("Tests/Restaurant", restaurantTests, testBase + restaurant + clusterTests),
  ("Tests/System", systemTests, testBase + restaurant + restaurantTests),
]
for folder in folders {
  var allowed = Set(folder.uses.map(\.name))
  for target in folder.targets {
    target.path = target.path ?? "\(folder.path)/\(target.name)"
    for case .byNameItem(let name, _) in target.dependencies {
      precondition(allowed.contains(name), "\(target.name) must not depend on \(name)")
    }
    allowed.insert(target.name)
  }
}

let package = Package(
  name: "stonepot",
  products: [
    .executable(name: "stonepot", targets: ["stonepot"]),
    .executable(name: "stonepot-load", targets: ["stonepot-load"]),
    .library(name: "StonepotRules", targets: ["StonepotRules"]),
    .library(name: "StonepotClient", targets: ["StonepotClient"]),
    .library(name: "StonepotRooms", targets: ["StonepotRooms"]),
  ],
  dependencies: [
    .package(url: "https://github.com/hummingbird-project/hummingbird.git", from: "2.28.1", traits: ["FullFoundation"]),
    .package(url: "https://github.com/apple/swift-nio.git", from: "2.101.2"),
    .package(url: "https://github.com/apple/swift-argument-parser.git", from: "1.8.2"),
    .package(url: "https://github.com/swift-server/swift-service-lifecycle.git", from: "2.13.0"),
    .package(url: "https://github.com/apple/swift-nio-extras.git", from: "1.35.2"),
    .package(url: "https://github.com/apple/swift-nio-ssl.git", from: "2.37.6"),
    .package(url: "https://github.com/apple/swift-crypto.git", from: "4.5.2"),
    .package(url: "https://github.com/apple/swift-asn1.git", from: "1.1.0"),
    .package(url: "https://github.com/apple/swift-certificates.git", from: "1.21.1"),
    .package(url: "https://github.com/apple/swift-nio-http2.git", from: "1.46.0"),
    .package(url: "https://github.com/apple/swift-http-types.git", from: "1.8.0"),
    .package(url: "https://github.com/apple/swift-metrics.git", from: "2.13.0"),
    .package(url: "https://github.com/apple/swift-distributed-tracing.git", from: "1.7.3"),
    .package(url: "https://github.com/apple/swift-log.git", from: "1.16.2"),
    .package(url: "https://github.com/apple/swift-collections.git", from: "1.6.0"),
    .package(url: "https://github.com/apple/swift-system.git", from: "1.8.1"),
    .package(url: "https://github.com/vapor/jwt-kit.git", from: "5.7.1"),
    .package(url: "https://github.com/HdrHistogram/hdrhistogram-swift.git", from: "0.2.0"),
  ],
  targets: folders.flatMap(\.targets) + [
    // For `make bench-micro`.
    .executableTarget(
      name: "stonepot-micro",
      dependencies: [
        "JSONText", "RoomCore", "Ordering", "Understanding", "Wire", "Store", "Gateway",
        .product(name: "ArgumentParser", package: "swift-argument-parser"),
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "NIOPosix", package: "swift-nio"),
      ],
      path: "benchmarks/micro", swiftSettings: settings),

    // The tutorial's example, which is also a package of its own.
    .target(
      name: "VoteRules", dependencies: ["StonepotRules"], path: "docs/integrate/vote/rules/Sources/VoteRules",
      packageAccess: false),
    .executableTarget(
      name: "vote", dependencies: ["VoteRules", "StonepotRooms"], path: "docs/integrate/vote/Sources/vote",
      packageAccess: false),
    .testTarget(
      name: "VoteTests", dependencies: ["VoteRules", "StonepotRules"],
      path: "docs/integrate/vote/rules/Tests/VoteRulesTests", packageAccess: false),

    // The second example.
    .executableTarget(
      name: "sealed-bid", dependencies: ["StonepotRooms"], path: "docs/integrate/sealed-bid/Sources/sealed-bid",
      packageAccess: false),

    .executableTarget(
      name: "test-rooms", dependencies: ["StonepotRooms"], path: "Tests/OwnRooms/Rules", packageAccess: false),

    // Programs with the Swift client.
    .executableTarget(
      name: "vote-client", dependencies: ["VoteRules", "StonepotClient"],
      path: "docs/integrate/vote/Sources/vote-client", packageAccess: false),
    .executableTarget(
      name: "order-client", dependencies: ["StonepotClient"], path: "docs/integrate/order-client/Sources/order-client",
      packageAccess: false),
    .executableTarget(
      name: "client-driver", dependencies: ["StonepotClient"], path: "Tests/OwnRooms/ClientDriver", packageAccess: false
    ),

    // Programs of releases 0.4.0 and 0.5.0, which must go on compiling.
    .executableTarget(
      name: "auction", dependencies: ["StonepotRooms"], path: "Tests/Released/ae2da32/library/Sources/auction",
      packageAccess: false),
    .executableTarget(
      name: "quiz", dependencies: ["StonepotRooms"], path: "Tests/Released/65e5d4d/library/Sources/quiz",
      packageAccess: false),
  ],
  swiftLanguageModes: [.v6]
)

for target in package.targets where target.isTest { target.dependencies.append("TestProcess") }

// All tests are one program. `make test FOLDER=…` keeps that folder's, and the test targets that they import.
if let folder = Context.environment["STONEPOT_TEST_FOLDER"] {
  var kept = Set(package.targets.filter { $0.path?.hasPrefix(folder) == true }.map(\.name))
  for target in package.targets.reversed() where kept.contains(target.name) {
    for case .byNameItem(let name, _) in target.dependencies { kept.insert(name) }
  }
  package.targets.removeAll { $0.isTest && !kept.contains($0.name) }
}

// `.ci/build` turns the index off, but SwiftPM cannot link the tests without theirs.
if let path = Context.environment["STONEPOT_TEST_INDEX"] {
  let index = SwiftSetting.unsafeFlags(["-index-store-path", path, "-index-ignore-system-modules"])
  for target in package.targets where target.isTest { target.swiftSettings = (target.swiftSettings ?? []) + [index] }
}
