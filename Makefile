# Two commands are enough: `make run` and `make test`. Each installs what is missing, if it may. The scripts are in .ci.

export SCRATCH ?= $(or $(XDG_CACHE_HOME),$(HOME)/.cache)/stonepot/build
export TOOLS = $(SCRATCH)-tools
LISTEN ?= 127.0.0.1:1999
STORE ?= sqlite:data/stonepot.sqlite
DEBUG = $(abspath $(SCRATCH))/debug
PYTHON = '$(TOOLS)/bin/python'

# Only a release build puts this file into bin/.
HAS_RELEASE = $(wildcard bin/swift-backtrace)
# `make run` keeps the kind of build that is in bin/.
BUILD = $(if $(HAS_RELEASE),release,debug)
# Only from the command line, because the drills read this name from the environment.
TEST_FOLDER = $(if $(filter command,$(origin FOLDER)),$(FOLDER))

# No target is a file. `setup-GROUP` installs a group of .ci/setup.
.PHONY: $(shell grep -o '^[a-z-]*:' $(MAKEFILE_LIST) | tr -d :)
.SILENT:

help:
	awk -F ':.*## ' '/^## / { print "\n" substr($$0, 4) } /^[a-z].*## / { printf "  make %-18s %s\n", $$1, $$2 }' Makefile
setup:
	.ci/setup
setup-%:
	.ci/setup @$*
page-list:
	.ci/page-list
run-build-debug: debug-server
run-build-release: server
	echo 'This is the optimized program, which is slow to build after each change. To go back: make run BUILD=debug'
run-build-%:
	echo 'BUILD must be debug or release, not $*' >&2; exit 64

## Most used
run: run-build-$(BUILD) ## build and serve, with data in ./data; LISTEN=127.0.0.1:1999, BUILD=debug or release
	bin/stonepot serve --listen '$(LISTEN)' --store '$(STORE)' --sample-restaurant
test: setup-test $(if $(TEST_FOLDER)$(value ONLY),,setup-chromium) page-list ## run the tests; FOLDER=Tests/Restaurant/OrderingTests builds only those, ONLY=REGEX selects Swift tests, ROUNDS=5 runs random ones longer
	$(if $(TEST_FOLDER)$(value ONLY),.ci/test-swift '$(or $(TEST_FOLDER),Tests)' '$(value ONLY)',.ci/test)
format: setup-tools page-list ## format the sources
	.ci/lint --format
api: setup-test page-list ## generate the route table, openapi.json, docs/reference and the client's types
	.ci/build tests
	STONEPOT_REWRITE_GOLDEN=1 Tests/run '$(DEBUG)' --filter RouteTableTests
	$(PYTHON) Sources/APIDocument/generator/generate.py --program '$(DEBUG)/stonepot'
build: setup-load server ## the optimized bin/stonepot, and bin/stonepot-load for load tests and drills
	.ci/build release stonepot-load
cluster: setup-cluster server ## start three nodes and two gateways, until `make cluster-down`
	cluster/local up
demo: setup-demo build ## show what guests notice when nodes fail; DEMO_PORT=2700
	DEMO_PORT='$(or $(DEMO_PORT),2700)' cluster/demo
drill: setup-drill setup-page $(if $(filter patroni,$(DRILL)),setup-patroni) build ## one failure under load; DRILL=kill, STORE=sqlite
	PATH='$(TOOLS)/bin':"$$PATH" cluster/drill '$(or $(DRILL),kill)'

## Run
run-network: server ## serve phones in the local network; ADDRESS= chooses the network
	STONEPOT_STORE='$(STORE)' bin/stonepot setup --local-network --run --folder data \
	  --port '$(lastword $(subst :, ,$(LISTEN)))' $(if $(ADDRESS),--address '$(ADDRESS)')
cluster-down: ## stop what `make cluster` has started
	cluster/local down

## Build
# cluster/local and the benchmarks know the debug build by this link. As a copy it finds no debug build of stonepot-load.
debug-server: setup page-list
	.ci/build debug stonepot
	install -D '$(DEBUG)/stonepot' bin/debug/stonepot
	ln -sf debug/stonepot bin/stonepot
	rm -f bin/swift-backtrace
server: setup page-list ## the optimized bin/stonepot, which `make run` uses until `make run BUILD=debug`
	.ci/build release stonepot
package: setup-package build ## packages in bin/packages
	CHECKOUTS='$(SCRATCH)/checkouts' cluster/package/build
install: $(if $(HAS_RELEASE),,build) ## programs and systemd units; PREFIX=/usr/local
	.ci/install
manifests: setup-kubernetes ## cluster/kubernetes from the Helm chart, and the chart's copies of the alerts and the dashboard
	cp cluster/prometheus/alerts.yml cluster/grafana/stonepot.json cluster/helm/files
	cd cluster/kubernetes && for file in nodes.yaml gateways.yaml; do PATH='$(TOOLS)/kubernetes/bin':"$$PATH" ./render $$file > $$file || exit; done
profile: setup-bench setup-scale build ## record the profile for release builds
	.ci/profile

## Test
test-remaining: setup-test setup-page page-list ## the browser tests and the drills that `make test` leaves out; APPEND=1 adds them to its counts
	.ci/build debug stonepot stonepot-load
	.ci/test $(if $(APPEND),--append) remaining
test-cluster: setup-test ## the cluster's Swift tests, without building the restaurant
	.ci/test-swift Tests/Cluster
test-billing: setup ## the rules of money alone, without building the server
	.ci/test-swift Tests/Restaurant/BillingTests
test-page: setup-page page-list ## the pages; ONLY=NAME selects browser tests
	.ci/build debug stonepot stonepot-load sealed-bid
	$(if $(ONLY),PYTEST_ADDOPTS='-k "$(ONLY)"' .ci/test browsers,.ci/test scripts browsers)
test-released: setup-test page-list ## stores and clients of releases
	.ci/build debug stonepot stonepot-load auction quiz
	BUILT='$(DEBUG)/stonepot' Tests/Released/run
test-tsan: setup-test page-list ## with the thread sanitizer
	.ci/sanitize thread
test-asan: setup-test page-list ## with the address sanitizer
	.ci/sanitize address
lint: setup-tools ## check format, style and types
	.ci/lint
screenshots: setup-page page-list ## all views, in data/screenshots; PARTS="desk 390"
	.ci/build debug stonepot
	BUILT='$(DEBUG)/stonepot' $(PYTHON) Tests/Page/screenshots.py data/screenshots $(PARTS)

## Before a release
release-check: ## all that CI leaves out; resumes where it stopped, or runs PARTS=
	.ci/release-check $(PARTS)
test-api: setup-api server ## the HTTP API against /openapi.json
	Tests/API/run $(PARTS)
test-library: setup-test build ## the example of StonepotRooms, built outside of the checkout
	.ci/build release test-rooms
	Tests/OwnRooms/outside
conformance: setup-conformance build ## the protocols, with third-party clients
	PATH='$(TOOLS)/kubernetes/bin:$(TOOLS)/k6/bin':"$$PATH" Tests/Conformance/run $(PARTS)
fuzz: setup ## the parsers; SECONDS=60 for each of TARGETS=
	SECONDS_PER_TARGET='$(or $(SECONDS),60)' Tests/Fuzzing/run $(TARGETS)
simulate: setup ## clusters in virtual time; SEEDS=100, FIRST=1, TRACE=1; then membership alone with NODES=100, MINUTES=2
	.ci/build debug simulate
	'$(DEBUG)/simulate' --seeds $(or $(SEEDS),100) --first $(or $(FIRST),1) $(if $(TRACE),--trace)
	$(if $(TRACE),,'$(DEBUG)/simulate' --nodes $(or $(NODES),100) --minutes $(or $(MINUTES),2) --first $(or $(FIRST),1))
simulate-mutants: setup ## the same with planted bugs, each of which must be found
	.ci/build debug simulate
	'$(DEBUG)/simulate' --mutants | xargs -n 1 '$(DEBUG)/simulate' --mutant
drills: setup-page setup-patroni build ## all drills with both stores; reports in data/drills
	PATH='$(TOOLS)/bin':"$$PATH" cluster/all-drills
load-controls: setup-drill setup-k6 build ## the reports of loads and drills, against known pauses and k6
	.ci/build release auction
	PATH='$(TOOLS)/k6/bin':"$$PATH" BUILT='$(CURDIR)/bin/stonepot' benchmarks/controls $(PARTS)
soak: setup-drill build ## check that memory and files stop growing; MINUTES=10
	MINUTES='$(or $(MINUTES),10)' cluster/drill soak
try-package: setup-container ## as root: install, use, upgrade and remove the packages
	Tests/Packages/drill
	Tests/Packages/image
	for suite in $(or $(SUITES),bookworm trixie); do SUITE=$$suite PYTHON=$(PYTHON) Tests/Packages/run $(PARTS) || exit; done
try-containers: setup-engine ## as root, on a disposable machine: the package's image with Docker Compose and in Kubernetes
	.ci/build release vote
	Tests/Containers/run $(PARTS)

## Measure (see benchmarks/README.md)
bench: setup-bench build ## rooms, against the baseline; SCENARIOS=all
	benchmarks/run $(or $(SCENARIOS),group-orders) --compare
bench-peers: setup-peers build ## rooms, beside servers on Bun and Node
	PATH="$$PATH":'$(TOOLS)/bun/bin' benchmarks/run group-orders group-orders-ids steady-orders steady-orders-ids idle reconnect-storm \
	  --only stonepot,bun-sqlite,node,node-sqlite-group $(PEERS)
bench-allocations: setup-bench build ## allocations for an operation
	benchmarks/allocations
bench-scale: setup-scale setup-plot build ## how cost grows
	benchmarks/scale $(CURVES)
bench-membership: setup-scale server ## failovers and the cost at rest; NODES="3 12 24"
	benchmarks/membership $(or $(NODES),3 12 24)
bench-orders: setup-scale setup-tools build ## whole orders on a cluster
	$(PYTHON) benchmarks/orders $(PARTS)
bench-aged: setup-scale server ## each route in a store with two years of orders
	benchmarks/aged
bench-voice: setup-bench build ## conversations and spoken orders
	benchmarks/voice $(PARTS)
bench-page: setup-page server ## the order page on a simulated phone
	BUILT='$(CURDIR)/bin/stonepot' $(PYTHON) benchmarks/page $(PAGE)
bench-desk: setup-page server ## a new order's way to 500 desks
	BUILT='$(CURDIR)/bin/stonepot' $(PYTHON) benchmarks/desk
bench-state: setup-tools ## a command of a library program, by the size of its state
	.ci/build release auction
	$(PYTHON) benchmarks/state bin/auction
bench-micro: setup ## each step of a message
	.ci/build release stonepot-micro
	bin/stonepot-micro $(addprefix --compare ,$(wildcard benchmarks/baselines/micro.json)) $(MICRO)
