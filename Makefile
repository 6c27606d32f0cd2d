# Two commands are enough: `make run` and `make test`. Each installs what is missing, if it may.

# Build products live outside of the checkout, so that a fresh clone need not compile its dependencies anew.
SCRATCH ?= $(or $(XDG_CACHE_HOME),$(HOME)/.cache)/stonepot/build
LISTEN ?= 127.0.0.1:1999
STORE ?= sqlite:data/stonepot.sqlite
SWIFT_BUILD = swift build --scratch-path '$(SCRATCH)'
PRODUCTS = $$($(SWIFT_BUILD) --show-bin-path)
BUILT = $(PRODUCTS)/stonepot
SOURCES = Package.swift Sources Tests benchmarks/micro benchmarks/load
ADDRESS =
DEMO_PORT = 2700
DRILL = kill
MINUTES = 10
ROUNDS = 1
ONLY =
SECONDS = 60
SCENARIOS = group-orders
PEER_SCENARIOS = group-orders group-orders-ids steady-orders steady-orders-ids idle
PROFILED = group-orders group-orders-deltas steady-orders idle lunch-rush reconnect-storm
MICRO_BASELINE = benchmarks/baselines/micro.json

.PHONY: help run run-network server build driver cluster cluster-down demo drill drills soak simulate simulate-mutants test test-released test-page \
	try-cluster try-released try-examples try-page try-package package install test-tsan test-asan test-api screenshots fuzz conformance \
	bench bench-micro bench-peers bench-allocations bench-scale bench-page bench-desk bench-orders bench-voice profile page-list format lint setup setup-cluster setup-demo setup-tools \
	setup-drill setup-patroni setup-test setup-page setup-package setup-conformance setup-api setup-bench setup-peers setup-scale

help:
	@echo 'make run          build and run a server on $(LISTEN), with its data in ./data'
	@echo 'make run-network  the same for phones in the local network, in token mode; prints QR codes. ADDRESS= chooses the network'
	@echo 'make cluster      build and start three nodes and two gateways on this machine; cluster/local does more'
	@echo 'make cluster-down stop them'
	@echo 'make demo         show what guests notice when nodes fail, on a page at port $(DEMO_PORT)'
	@echo 'make drill        cause a failure in such a cluster under load, and check the result; DRILL=kill, STORE=sqlite, …'
	@echo 'make drills       run all drills with both stores, about half an hour; reports are in data/drills'
	@echo 'make soak         load such a cluster for MINUTES=10, with failures, and check that memory and files stop growing'
	@echo 'make test         everything that continuous integration runs; ROUNDS=5 runs random tests five times as long'
	@echo 'make test ONLY=REGEX  only the Swift tests whose target, type or function matches: ONLY=LifecycleTests'
	@echo 'make test-released  open the stores of releases and run their clients'
	@echo 'make test-page    test the pages with a server and browsers; ONLY=NAME runs those with this in their file or name'
	@echo 'make screenshots  take screenshots of the order page and the desk, in data/screenshots; PARTS="desk 390" only some'
	@echo 'make test-tsan    run the tests with the thread sanitizer'
	@echo 'make test-asan    run the tests with the address sanitizer'
	@echo 'make test-api     test the HTTP API against /openapi.json, with generated requests and a generated client'
	@echo 'make simulate     simulate clusters in virtual time, SEEDS=100 of them, starting with FIRST=1; TRACE=1 prints every step'
	@echo 'make simulate-mutants  the same with planted bugs, each of which must be found'
	@echo 'make build        build bin/stonepot, and bin/stonepot-load for load tests and drills'
	@echo 'make package      build packages that need no Swift toolchain, and the npm package of the client library, in bin/packages'
	@echo 'make install      install the programs and systemd units below PREFIX=/usr/local'
	@echo 'make try-package  on a bare Debian, as root: open a restaurant with HTTPS, restore, upgrade and remove; PARTS= selects'
	@echo 'make fuzz         fuzz the parsers, SECONDS=60 for each target'
	@echo 'make conformance  test the protocols with third-party clients'
	@echo 'make bench        measure, beside a plain Node server, and compare with the baseline; SCENARIOS=all for everything'
	@echo 'make bench-peers  compare with Node servers in memory and with SQLite'
	@echo 'make bench-allocations  count the allocations for an operation, and compare with their limits'
	@echo 'make bench-scale  measure how cost grows with rooms, people, connections, event loops and nodes'
	@echo 'make bench-page   measure loading and drawing of the order page on a simulated phone'
	@echo 'make bench-desk   measure how long a new order takes to reach 500 desks'
	@echo 'make bench-orders measure whole orders on a cluster; PARTS= selects'
	@echo 'make bench-voice  measure what conversations cost, and how fast spoken orders are understood; PARTS= selects'
	@echo 'make bench-micro  measure the processor time of each step of a message, and compare with the baseline'
	@echo 'make profile      record which branches run most often under load, for the optimizer of release builds'
	@echo 'make format       format the sources'
	@echo 'make lint         check format, types and scripts'

run: server
	@echo 'Order together at http://$(LISTEN); stop with Ctrl-C.'
	@bin/stonepot serve --listen '$(LISTEN)' --store '$(STORE)'

# Its settings and secrets are in ./data, too. Of LISTEN only the port counts.
run-network: server
	@STONEPOT_STORE='$(STORE)' bin/stonepot setup --local-network --run --folder data \
	  --port '$(lastword $(subst :, ,$(LISTEN)))' $(if $(ADDRESS),--address '$(ADDRESS)')

cluster: setup-cluster server
	@cluster/local up

# Guests, a restaurant and a page with buttons that break the cluster. Everything is removed at the end.
demo: setup-demo server
	@DEMO_PORT='$(DEMO_PORT)' cluster/demo

cluster-down:
	@cluster/local down

# The drill reports violated guarantees; see docs/drills.md.
drill: setup-drill setup-page $(if $(filter patroni,$(DRILL)),setup-patroni) build
	@PATH='$(TOOLS)/bin':"$$PATH" cluster/drill '$(DRILL)'

# Ten minutes or more show whether memory and files stop growing.
soak: setup-drill build
	@MINUTES='$(MINUTES)' cluster/drill soak

drills: setup-drill setup-page setup-patroni build
	@PATH='$(TOOLS)/bin':"$$PATH" cluster/all-drills

package: setup-package build
	@CHECKOUTS='$(SCRATCH)/checkouts' cluster/package/build

# The packages that make package has made.
try-package: setup-package setup-page
	@.ci/setup curl iproute2 libnss3-tools openssl pebble procps systemd-container
	@PYTHON='$(TOOLS)/bin/python' Tests/Packages/run $(PARTS)

# Builds only if nothing is built yet, so that root need not compile. After `make server` there is no load generator.
install: $(if $(wildcard bin/swift-backtrace),,build)
	@test -z "$$(find Package.swift Sources -newer bin/stonepot -print -quit)" || \
	  { echo 'bin/stonepot is older than its sources: run `make server` first' >&2; exit 1; }
	@test ! -e bin/stonepot-load || test -z "$$(find benchmarks/load -newer bin/stonepot-load -print -quit)" || \
	  { echo 'bin/stonepot-load is older than its sources: run `make build` first' >&2; exit 1; }
	@PREFIX='$(PREFIX)' DESTDIR='$(DESTDIR)' cluster/package/install server $$(test ! -e bin/stonepot-load || echo load)

# The files that the program embeds. The list is committed for builds without make, and touched only if it changes.
PAGE_LIST = Sources/CServedFiles/page.inc
NOT_SERVED = ! -path '*/.*' ! -name '*~' ! -name '*.test.js' ! -name testing.js ! -name '*.d.ts' ! -name deno.json ! -name package.json
server test test-released test-page test-tsan test-asan screenshots format: page-list
page-list:
	@list="$$(echo '// Written by `make page-list`.'; cd Sources && find Page -type f -name '*.*' $(NOT_SERVED) | LC_ALL=C sort | \
	  awk '{ print "#define FILE \"../" $$0 "\"\n#include \"file.inc\"" }')"; \
	printf '%s\n' "$$list" | cmp --silent - $(PAGE_LIST) || printf '%s\n' "$$list" > $(PAGE_LIST)

SWIFT_RUNTIME = $$(swiftc -print-target-info | sed -n 's/.*"runtimeResourcePath": "\(.*\)".*/\1/p')

# The program calls swift-backtrace, from its own folder, to report a crash.
server: setup
	$(call install_release,stonepot)
	@install "$(SWIFT_RUNTIME)/../../libexec/swift/linux/swift-backtrace-static" bin/swift-backtrace

build: server driver

driver: setup
	@.ci/setup libnghttp2-dev
	$(call install_release,stonepot-load)

define install_release
	$(SWIFT_BUILD) -c release --product $(1)
	@mkdir -p bin
	@install "$$($(SWIFT_BUILD) -c release --show-bin-path)/$(1)" bin/$(1)
endef

# Tests that only compute run first, because they would slow down servers in the others. Tests/TestProcess limits how many run
# concurrently.
COMPUTING = ^(JSONText|Membership|Ordering|Outgoing|RoomCore|Simulation|Spreadsheets|Understanding|Wire)Tests\.
RUN_TESTS = STONEPOT_TEST_ROUNDS='$(ROUNDS)' STONEPOT_TEST_PYTHON='$(TOOLS)/bin/python' Tests/run "$(PRODUCTS)"
CLUSTER = CLUSTER_FOLDER='$(SCRATCH)-cluster' GATEWAY_PORT=13198 NODE_PORT=13201 PEER_PORT=13291 PATIENCE=300 \
  STONEPOT="$(BUILT)" cluster/local

ifdef ONLY
test: setup-test setup-tools
	$(SWIFT_BUILD) --build-tests
	$(RUN_TESTS) --filter '$(value ONLY)'
else
test: setup-test setup-page lint
	$(SWIFT_BUILD) --build-tests
	$(RUN_TESTS) --filter '$(COMPUTING)'
	$(RUN_TESTS) --skip '$(COMPUTING)'
	$(MAKE) --no-print-directory --jobs=2 --output-sync try-page try-released try-examples try-cluster
endif

# Tests of the built program.
try-cluster:
	$(CLUSTER) up && Tests/first-order place http://127.0.0.1:13198 && Tests/first-order find http://127.0.0.1:13199; \
	  status=$$?; $(CLUSTER) down && rm -r '$(SCRATCH)-cluster' && exit $$status

try-released:
	BUILT="$(BUILT)" Tests/Released/run

try-examples:
	Tests/Conformance/run examples --example one_server --example units_of_a_cluster --clients 300 --server "$(BUILT)"

# Stores and clients of releases, with the present program.
test-released: setup-test
	$(SWIFT_BUILD) --product stonepot
	$(SWIFT_BUILD) --product stonepot-load
	$(MAKE) --no-print-directory try-released

# Programs from PyPI are installed beside the build folder.
TOOLS = $(SCRATCH)-tools

test-page: setup-page
	$(SWIFT_BUILD) --product stonepot
	$(MAKE) --no-print-directory try-page

try-page:
ifdef ONLY
	cd Tests/Page && BUILT="$(BUILT)" '$(TOOLS)/bin/pytest' --quiet -p no:cacheprovider -k '$(ONLY)'
else
	cd Sources/Page && STONEPOT="$(BUILT)" '$(TOOLS)/bin/deno' test --quiet --allow-all
	cd Tests/Payments && '$(TOOLS)/bin/pytest' --quiet -p no:cacheprovider
	cd Tests/Voice && BUILT="$(BUILT)" '$(TOOLS)/bin/pytest' --quiet -p no:cacheprovider
	cd Tests/Page && BUILT="$(BUILT)" '$(TOOLS)/bin/pytest' --quiet -p no:cacheprovider --numprocesses=2
endif

screenshots: setup-page
	$(SWIFT_BUILD) --product stonepot
	BUILT="$(BUILT)" '$(TOOLS)/bin/python' Tests/Page/screenshots.py data/screenshots $(PARTS)

# Builds with a sanitizer have their own folder. A finding changes the exit code, also that of a program started by a test, even
# if all tests pass. Simulations are left out: they run on one thread, and would take hours.
test-tsan: SANITIZED = --scratch-path '$(SCRATCH)-thread' --sanitize=thread -Xlinker '$(SCRATCH)-thread/mutex.o'
test-asan: SANITIZED = --scratch-path '$(SCRATCH)-address' --sanitize=address
test-tsan: $(SCRATCH)-thread/mutex.o
test-tsan test-asan: setup-test
	swift build $(SANITIZED) --build-tests
	STONEPOT_TEST_PATIENCE=300 ASAN_OPTIONS=detect_leaks=0 TSAN_OPTIONS=suppressions=$(CURDIR)/Tests/Sanitizing/thread \
	  timeout --kill-after=10 3600 swift test $(SANITIZED) --skip-build --no-parallel --skip '^SimulationTests\.'

$(SCRATCH)-thread/mutex.o: Tests/Sanitizing/mutex.c
	@mkdir -p '$(@D)'
	clang -O2 -Wall -c $< -o '$@'

test-api: setup-api server
	SCRATCH='$(SCRATCH)' Tests/API/run $(PARTS)

SEEDS = 100
FIRST = 1
SIMULATE = "$(PRODUCTS)/simulate"

simulate: setup
	$(SWIFT_BUILD) --product simulate
	$(SIMULATE) --seeds $(SEEDS) --first $(FIRST) $(if $(TRACE),--trace)

simulate-mutants: setup
	$(SWIFT_BUILD) --product simulate
	set -e; for mutant in $$($(SIMULATE) --mutants); do $(SIMULATE) --mutant $$mutant; done

fuzz: setup
	SCRATCH='$(SCRATCH)' SECONDS_PER_TARGET='$(SECONDS)' Tests/Fuzzing/run $(TARGETS)

conformance: setup-conformance build
	SCRATCH='$(SCRATCH)' TOOLS='$(TOOLS)' Tests/Conformance/run $(PARTS)

bench: setup-bench build
	benchmarks/run $(SCENARIOS) --compare

# Node in memory, Node with SQLite, and stonepot, in one run.
bench-peers: setup-peers build
	benchmarks/run $(PEER_SCENARIOS) --only stonepot,node,node-sqlite-group $(PEERS)

bench-allocations: setup-bench build
	benchmarks/allocations

bench-page: setup-page server
	BUILT='$(CURDIR)/bin/stonepot' '$(TOOLS)/bin/python' benchmarks/page $(PAGE)

bench-desk: setup-page server
	BUILT='$(CURDIR)/bin/stonepot' '$(TOOLS)/bin/python' benchmarks/desk

# For a single curve see benchmarks/scale --help.
bench-scale: setup-scale build
	benchmarks/scale $(CURVES)

bench-orders: setup-scale setup-tools build
	'$(TOOLS)/bin/python' benchmarks/orders $(PARTS)

bench-voice: setup-bench build
	benchmarks/voice $(PARTS)

bench-micro: setup
	$(SWIFT_BUILD) -c release --product stonepot-micro
	"$$($(SWIFT_BUILD) -c release --show-bin-path)/stonepot-micro" \
	  $(if $(wildcard $(MICRO_BASELINE)),--compare $(MICRO_BASELINE)) $(MICRO)

format: setup-tools
	swift format --in-place --parallel --recursive $(SOURCES)
	cd Sources/Page && '$(TOOLS)/bin/deno' fmt --quiet
	cd Tests/Page && '$(TOOLS)/bin/ruff' format --quiet
	cd Tests/Payments && '$(TOOLS)/bin/ruff' format --quiet --config ../Page/ruff.toml $(PAYMENTS)
	cd Tests/Voice && '$(TOOLS)/bin/ruff' format --quiet --config ../Page/ruff.toml

# As seen from Tests/Payments.
PAYMENTS = . ../RecordsTests/Golden

# As seen from Tests/Page and Sources/Page.
DEMO = ../../cluster/demo ../../cluster/demonstration
DEMO_PAGE = ../../cluster/demonstration/page
DRILL_SCRIPTS = ../../cluster/drills/pay ../../cluster/payments ../../cluster/finds ../../cluster/tokens.py

lint: setup-tools
	swift format lint --strict --parallel --recursive $(SOURCES)
	cd Sources/Page && '$(TOOLS)/bin/deno' fmt --quiet --check && '$(TOOLS)/bin/deno' lint --quiet && \
	  '$(TOOLS)/bin/deno' check --quiet . && '$(TOOLS)/bin/deno' fmt --quiet --check $(DEMO_PAGE) && \
	  '$(TOOLS)/bin/deno' lint --quiet $(DEMO_PAGE)
	cd Tests/Page && '$(TOOLS)/bin/ruff' check --quiet && '$(TOOLS)/bin/ruff' format --quiet --check && \
	  '$(TOOLS)/bin/ruff' check --quiet --config ruff.toml --ignore ANN,S310 ../../cluster/drills/restore && \
	  '$(TOOLS)/bin/ruff' check --quiet --config ruff.toml $(DEMO) $(DRILL_SCRIPTS) && \
	  '$(TOOLS)/bin/ruff' format --quiet --check --config ruff.toml $(DEMO) $(DRILL_SCRIPTS)
	cd benchmarks && '$(TOOLS)/bin/ruff' check --quiet --no-cache --config ../Tests/Page/ruff.toml allocations orders voice harness/deployment.py && \
	  '$(TOOLS)/bin/ruff' format --quiet --no-cache --check --config ../Tests/Page/ruff.toml allocations orders voice harness/deployment.py
	cd Tests/Payments && '$(TOOLS)/bin/ruff' check --quiet --config ../Page/ruff.toml $(PAYMENTS) && \
	  '$(TOOLS)/bin/ruff' format --quiet --check --config ../Page/ruff.toml $(PAYMENTS)
	cd Tests/Voice && '$(TOOLS)/bin/ruff' check --quiet --config ../Page/ruff.toml && \
	  '$(TOOLS)/bin/ruff' format --quiet --check --config ../Page/ruff.toml
	cd Tests/Conformance && '$(TOOLS)/bin/ruff' check --quiet --no-cache --config ../Page/ruff.toml spoken && \
	  '$(TOOLS)/bin/ruff' format --quiet --no-cache --check --config ../Page/ruff.toml spoken
	cd Tests/Released/c0662b7 && '$(TOOLS)/bin/ruff' check --quiet --no-cache && \
	  '$(TOOLS)/bin/deno' lint --quiet --rules-exclude=require-await library.mjs
	cd Tests/Page && '$(TOOLS)/bin/ruff' check --quiet --config ruff.toml ../Packages && \
	  '$(TOOLS)/bin/ruff' format --quiet --check --config ruff.toml ../Packages
	shellcheck .ci/setup cluster/patroni cluster/drills/evening Tests/first-order Tests/Released/run \
	  $$(find cluster/package Tests/Packages -maxdepth 1 -type f ! -name '*.py')

# Names with a slash begin with the build folder, so they would match on no other machine.
profile: setup-bench setup-scale driver
	STONEPOT_PROFILE=record $(MAKE) --no-print-directory server
	rm -rf data/profile
	export LLVM_PROFILE_FILE="$$PWD/data/profile/%p"; \
	  benchmarks/run $(PROFILED) --rounds 1 --only stonepot && benchmarks/run directory --rounds 1
	"$$(dirname "$$(readlink -f "$$(command -v swiftc)")")/llvm-profdata" merge --sparse --no-function=/ \
	  -o benchmarks/stonepot.profdata data/profile
	$(MAKE) --no-print-directory server

setup:
	@.ci/setup

setup-cluster:
	@.ci/setup curl

setup-demo:
	@.ci/setup curl python3

setup-drill:
	@.ci/setup curl openssl postgresql iproute2 python3

# Patroni's service does not start without a configuration. That of etcd would, so its package is only unpacked.
setup-patroni: setup-drill
	@.ci/setup patroni python3-etcd
	@command -v etcd > /dev/null || test -x '$(TOOLS)/bin/etcd' || { \
	  work=$$(mktemp -d) && trap 'rm -r "$$work"' EXIT && cd "$$work" && \
	  apt-get download --quiet=2 etcd-server && dpkg-deb --extract etcd-server_*.deb . && install -D usr/bin/etcd '$(TOOLS)/bin/etcd'; }

setup-test:
	@.ci/setup libnghttp2-dev postgresql strace python3 python3-yaml openssl curl iproute2

setup-tools:
	@.ci/setup python3 python3-venv shellcheck
	@cmp --silent Tests/Page/requirements.txt '$(TOOLS)/requirements.txt' || { \
	  python3 -m venv '$(TOOLS)' && \
	  '$(TOOLS)/bin/pip' --disable-pip-version-check install --quiet --requirement Tests/Page/requirements.txt && \
	  cp Tests/Page/requirements.txt '$(TOOLS)/'; }

setup-page: setup-tools
	@.ci/setup chromium-headless-shell fonts-noto-core iproute2 zxing-cpp-tools

setup-conformance: setup-package setup-page
	@.ci/setup python3 python3-venv python3-websockets python3-yaml openssl curl nghttp2-client postgresql nginx haproxy \
	  node-ws prometheus

setup-api:
	@.ci/setup python3 python3-venv

setup-package:
	@.ci/setup debhelper mmdebstrap xz-utils
	@command -v npm > /dev/null || .ci/setup npm

setup-bench:
	@.ci/setup python3 nodejs node-ws

setup-peers: setup-bench
	@benchmarks/peers/setup

setup-scale:
	@.ci/setup python3 openssl postgresql
