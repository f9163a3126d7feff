# The manual as a site. dist/site builds it. The pages are the Markdown files of the repository, at the same paths, so that
# their links work here, on a code host and in an editor.
site_name: Ordeal
site_description: A Jepsen-style chaos tester and linearizability checker with deterministic simulation
docs_dir: ../..
site_dir: !ENV [ORDEAL_SITE, /tmp/ordeal-site]
exclude_docs: |
  /*
  !/README.md
  !/CHANGELOG.md
  !/CONTRIBUTING.md
  !/LICENSE
  !/docs/**
  !/examples/**
  !/suites/**
  !/results/README.md
  !/assets/**
  /*/**/results/
  target/
  node_modules/
  __pycache__/
  .*
not_in_nav: |
  /suites/**

theme:
  name: material
  custom_dir: theme
  font: false # Web fonts would need the network.
  icon: {logo: material/scale-balance}
  features: [content.code.copy, navigation.footer, navigation.sections, navigation.tabs, navigation.top, search.highlight]
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      primary: blue grey
      toggle: {icon: material/weather-night, name: Use dark colours}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      primary: blue grey
      toggle: {icon: material/weather-sunny, name: Use light colours}
extra_css: [assets/manual.css]
extra:
  # Without a file of this name, the plugin `offline` loads one from the internet.
  polyfills: [assets/iframe-worker.js]

plugins: [search, offline]
hooks: [hooks.py]
markdown_extensions:
  - pymdownx.highlight: {pygments_lang_class: true, default_lang: output}
  - pymdownx.superfences
  - toc:
      permalink: true
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}} # as GitHub names anchors
validation:
  omitted_files: warn
  anchors: warn

nav:
  - Start:
      - What Ordeal is: README.md
      - Getting started: docs/README.md
      - docs/reference/install.md
      - docs/reference/how-it-works.md
      - docs/reference/valid.md
      - docs/reference/excuses.md
      - examples/README.md
  - Your Raft:
      - docs/your-raft.md
      - docs/your-system.md
      - docs/jepsen-in-java.md
      - docs/faults.md
      - docs/reference/log-patterns.md
      - docs/reference/your-faults.md
  - Reading a report:
      - docs/reference/reports.md
      - docs/reference/violations.md
      - docs/reference/undecided.md
      - docs/reference/environment.md
      - docs/reference/debugging.md
      - docs/reference/requests.md
  - Nightly runs:
      - docs/nightly.md
      - docs/reference/results.md
      - docs/reference/regressions.md
      - docs/reference/suites.md
      - docs/reference/bug-ids.md
      - docs/reference/several-machines.md
  - Applications:
      - docs/your-application.md
      - docs/reference/operations.md
      - docs/reference/http-apis.md
      - docs/reference/serial.md
      - docs/reference/checks-without-code.md
      - docs/reference/outside.md
      - docs/reference/tests-as-load.md
      - docs/reference/compose.md
  - JUnit:
      - docs/your-tests.md
      - docs/reference/java-tests.md
      - docs/reference/junit.md
      - docs/reference/checker.md
      - docs/reference/adding-a-system.md
  - Reference:
      - All pages: docs/reference/README.md
      - Look up:
          - docs/reference/commands.md
          - docs/reference/ordeal-yaml.md
          - docs/reference/formats.md
          - The results directory: results/README.md
          - docs/reference/glossary.md
          - docs/reference/compatibility.md
          - CHANGELOG.md
      - Running and searching:
          - docs/reference/running.md
          - docs/reference/explore.md
          - docs/reference/nodes.md
          - docs/reference/hosts.md
          - docs/reference/attach.md
          - docs/reference/fault-details.md
          - docs/reference/upgrades.md
          - docs/reference/your-checks.md
          - docs/reference/simulation.md
          - docs/reference/system-calls.md
      - Recorded histories:
          - docs/reference/histories.md
          - docs/reference/answers.md
      - Systems and bugs:
          - docs/reference/systems.md
          - docs/reference/service.md
          - docs/reference/what-has-run.md
          - docs/reference/our-findings.md
          - docs/reference/reproduced-bugs.md
  - Contributing:
      - CONTRIBUTING.md
      - docs/inside/architecture.md
      - docs/inside/recipes.md
      - docs/inside/tests.md
      - docs/inside/manual.md
      - docs/inside/releasing.md
      - docs/inside/checking.md
      - docs/inside/search.md
      - docs/inside/planted-bugs.md
      - docs/inside/performance.md
      - docs/inside/decisions.md
