# Commands for development. Each first installs the tools it needs (scripts/with.sh), outside this directory.

PORT ?= 8080
INPUTS ?= 20000
WITH := scripts/with.sh
WASM := --target wasm32-unknown-unknown
# The benchmarks and comparisons that are packages of their own.
BENCHES := $(wildcard benches/*/Cargo.toml) tests/comparisons/Cargo.toml
# The suites of "make test-all". Each part is a job on GitHub.
PARTS ?= core page packages
SUITES_core := test test-slow test-native test-idioms test-comparisons check-format lint tools
SUITES_page := test-wasm doc dist e2e e2e-dev screens e2e-firefox $(if $(filter Linux,$(shell uname)),e2e-webkit)
SUITES_packages := deny lint-benches test-packages
# CONTRIBUTING.md says when to run these.
NOT_IN_CI := screens test-packages test-comparisons e2e-firefox
# The lanes, which run side by side. Cargo locks a folder while it builds there, so the linters have one of their own.
LANE_site := dist e2e e2e-dev screens test-packages e2e-firefox e2e-webkit
LANE_tests := test test-slow test-native test-idioms test-wasm
LANE_linters := check-format tools deny lint doc lint-benches test-comparisons
LINTERS_DIR := --target-dir target/linters
run_suites = scripts/test.sh $(foreach lane,site tests linters,"$(filter $1,$(LANE_$(lane)))")
# With their folders, which change when a file is deleted.
SITE_SOURCES := Cargo.lock Cargo.toml Makefile Trunk.toml index.html $(wildcard *.md) \
	$(wildcard tests/bugs/* tests/comparisons/examples/*) tests/data/timers.txt tests/released/README.md \
	$(shell find .cargo docs editor examples lessons protocols scenarios scripts src static -name node_modules -prune -o -print | sed 's/ /\\ /g')

# Runs the tests that are compiled to WebAssembly.
export CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER := wasm-bindgen-test-runner
# Otherwise Trunk looks for a newer version of itself at every start.
export TRUNK_SKIP_VERSION_CHECK := true

.DELETE_ON_ERROR:
.PHONY: help serve test check format clippy lint lint-benches deny tools test-core test-wasm doc dist package
.PHONY: check-format test-packages
.PHONY: test-ci test-all test-slow test-native test-idioms test-comparisons dev-site e2e e2e-dev screens e2e-firefox e2e-webkit looks pictures fuzz bench clean

DAILY := serve|test|check|format|e2e
list_targets = grep -hE '^[a-z0-9-]+:.*\#\#' $(MAKEFILE_LIST) | grep $1 '^($(DAILY)):' | awk -F ':.*\#\# ' '{ printf "  make %-16s %s\n", $$1, $$2 }'

help: ## list these commands
	@echo 'Every day:' && $(call list_targets,-E)
	@echo 'Now and then:' && $(call list_targets,-vE)

serve: ## build the page and serve it on 127.0.0.1, port PORT (8080); rebuilds on change
	@scripts/serve.sh $(PORT)

# The profile dev does not optimise our crate, which then compiles in a third of the time. The dependencies are those of "cargo test".
# Cargo's usual number of units keeps this first run short; the many units in Cargo.toml are for edits of the page.
test: export CARGO_PROFILE_DEV_CODEGEN_UNITS ?= 256
test: ## run the quick tests of the core and the page's logic; needs only Rust
	@echo 'Compiling the tests. The first run takes several minutes (docs/building.md), half of it for the last crate, watercooler.'
	@CASES= $(WITH) -- cargo test --lib --profile dev --features quick-tests -- --quiet
	@echo 'Left out: the slow tests (shown as "i"), the terminal command, golden runs, other implementations, browsers, linters and packages.'
	@echo '"make test-all" runs everything.'

test-ci: ## run make test and the other suites that CI runs, and install their tools
	@$(call run_suites,$(filter-out $(NOT_IN_CI),$(SUITES_core) $(SUITES_page) $(SUITES_packages)))

test-all: export CASES := all
test-all: ## run all of make test-ci with all cases, all screens, the packages, the comparisons and Firefox; PARTS picks some of core, page and packages
	@$(call run_suites,$(foreach part,$(PARTS),$(or $(SUITES_$(part)),$(error There is no part $(part); choose core, page or packages))))

check: clippy test-core ## lint the core and the page, and run the native tests

format: ## format all code
	@$(WITH) checkers yew_fmt e2e -- scripts/format.sh

check-format: ## check the formatting and the length of lines
	@$(WITH) checkers yew_fmt e2e -- scripts/format.sh --check

clippy:
	@$(WITH) checkers wasm32
	cargo clippy $(LINTERS_DIR) --features internal --all-targets -- -D warnings
	cargo clippy $(LINTERS_DIR) $(WASM) --lib --bins -- -D warnings
	cargo clippy $(LINTERS_DIR) $(WASM) --no-default-features --features internal --test fingerprints \
		--example seek --example throughput -- -D warnings

lint: clippy ## run Clippy, ESLint and ShellCheck; warnings are errors
	@$(WITH) shellcheck e2e
	shellcheck .ci/run scripts/bench scripts/cached/* scripts/*.sh
	e2e/node_modules/.bin/eslint .

lint-benches: ## run Clippy on the benchmarks and comparisons that are packages of their own
	@$(WITH) checkers wasm32
	for package in $(BENCHES); do cargo clippy --locked --all-targets --manifest-path $$package $(LINTERS_DIR) -- -D warnings || exit; done

deny: ## check the licences, sources and duplicate versions of the dependencies (deny.toml)
	@$(WITH) cargo_deny -- cargo deny --locked check licenses sources bans

tools: ## test the build scripts, and the links of the documents
	@$(WITH) node -- node scripts/tests/with.test.mjs
	@$(WITH) node editor -- node --test $(filter-out %/with.test.mjs %/packages.test.mjs,$(wildcard scripts/tests/*.test.mjs))

test-core: ## run the native tests except the slowest, in an optimised build
	@$(WITH) -- cargo test --features internal

test-native: ## test the library and the terminal command from outside, and the fingerprints, the memory and the architecture
	@$(WITH) -- cargo test --features internal --test '*'
	@cargo test --features internal --doc

test-slow: ## run all unit tests in an optimised build, also the slow ones. CASES=all gives the property tests all their cases
	@$(WITH) -- cargo test --lib --quiet -- --include-ignored --skip proofs_tests

test-idioms: ## compare what Apply makes of Python and JavaScript with the results of those languages
	@$(WITH) python node -- cargo test --lib --quiet -- --ignored proofs_tests

test-comparisons: ## compare our protocols with chitchat, crdts, foca and iroh-gossip
	@$(WITH) -- cargo test --locked --manifest-path tests/comparisons/Cargo.toml --target-dir target/benches

# The profile of "make serve", whose builds of dependencies these tests share.
test-wasm: ## compare the fingerprints of runs in WebAssembly, under Node.js
	@$(WITH) wasm32 wasm_bindgen node -- cargo test $(WASM) --profile dev --no-default-features --features internal --test fingerprints

doc: ## build the API documentation in target/linters/; warnings are errors
	@RUSTDOCFLAGS="-D warnings" $(WITH) wasm32 -- cargo doc --no-deps $(LINTERS_DIR) $(WASM)

dist: dist/offline.js ## build the released site in dist/, for any static host, if its sources have changed

# Only a finished build has this file, dated to its beginning.
dist/offline.js: $(SITE_SOURCES)
	@$(WITH) node editor && mkdir -p target && touch target/dist.began
	@$(WITH) wasm32 wasm_bindgen wasm_opt trunk -- trunk build --release --locked
	@touch -r target/dist.began $@

package: dist ## build the npm package (docs/embed.md), and the terminal command with the page in it: target/release/watercooler serve
	@$(WITH) node -- npm pack --silent --pack-destination target
	@tar --format=ustar -cf target/site.tar -C dist .
	@WATERCOOLER_SITE="$(CURDIR)/target/site.tar" $(WITH) -- cargo build --release --locked --no-default-features --features site --bin watercooler

test-packages: ## test the npm package, the command and the library as installed from a git URL, and trunk serve in a clone (run make dist first)
	@$(WITH) node wasm32 wasm_bindgen trunk -- node scripts/tests/packages.test.mjs

dev-site: ## build the page once as make serve does, in target/dev-site/
	@$(WITH) wasm32 wasm_bindgen node trunk editor -- trunk build --locked --dist target/dev-site

e2e: $(if $(filter dev,$(BUILD)),dev-site) ## test the site in headless Chromium: that of make dist, or with BUILD=dev that of make serve; E2E="words" picks tests by name
	@BUILD=$(BUILD) SLOW=$(SLOW) $(WITH) chromium headless_shell e2e -- node e2e/run.mjs "$(E2E)"

e2e-dev: dev-site ## run the random walk and a few tests of each place on the page of make serve
	@BUILD=dev $(WITH) chromium headless_shell e2e -- node e2e/run.mjs --both-builds

screens: export CASES := all
screens: $(if $(filter dev,$(BUILD)),dev-site,dist) ## check every screen in several sizes, and save contact sheets in e2e/out/; BUILD and E2E as for make e2e
	@BUILD=$(BUILD) $(WITH) chromium headless_shell e2e -- node e2e/all-screens.mjs "$(E2E)"

e2e-firefox: ## test a typical visit in headless Firefox (run make dist first)
	@$(WITH) firefox e2e -- node e2e/other-browsers.mjs firefox

e2e-webkit: ## test a typical visit in WebKitGTK, the engine of Safari; needs Linux (run make dist first)
	@$(WITH) webkit e2e -- xvfb-run -a -s "-screen 0 1400x1400x24" node e2e/other-browsers.mjs webkit

pictures: ## take the manual's pictures, docs/pictures/, from the built site; PICTURES="words" picks some by name (run make dist first)
	@$(WITH) chromium headless_shell e2e webp -- node e2e/manual-pictures.mjs $(PICTURES)

looks: ## replace the reference screenshots in e2e/looks/; review them before committing (run make dist first)
	@BLESS=1 CASES=all $(WITH) chromium headless_shell e2e -- node e2e/run.mjs looks:

fuzz: ## try INPUTS (20000) new damaged links, recordings and files of each kind
	@PROPTEST_RNG_SEED=$$(date +%s) PROPTEST_CASES=$(INPUTS) $(WITH) -- cargo test --lib is_opened_or_refused

bench: dist ## measure speed, memory and download sizes; BENCH="peers series" picks parts of e2e/benchmarks/run.mjs
	@scripts/bench $(BENCH)

clean: ## remove the output of builds and tests; the installed tools stay
	cargo clean
	rm -rf dist e2e/out e2e/node_modules editor/node_modules
