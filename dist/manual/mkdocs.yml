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
  - Manual:
      - What Ordeal is: README.md
      - Getting started: docs/README.md
      - Guides:
          - docs/your-raft.md
          - docs/your-system.md
          - docs/your-tests.md
          - docs/jepsen-in-java.md
          - docs/your-application.md
          - docs/faults.md
          - docs/nightly.md
      - docs/reference/valid.md
  - Reference:
      - All pages: docs/reference/README.md
      - Basics:
          - docs/reference/install.md
          - examples/README.md
          - docs/reference/glossary.md
          - docs/reference/commands.md
          - docs/reference/compatibility.md
          - CHANGELOG.md
      - Describing your system:
          - docs/reference/ordeal-yaml.md
          - docs/reference/nodes.md
          - docs/reference/log-patterns.md
          - docs/reference/your-checks.md
          - docs/reference/your-faults.md
          - docs/reference/java-tests.md
          - docs/reference/adding-a-system.md
      - Running and searching:
          - docs/reference/running.md
          - docs/reference/explore.md
          - docs/reference/fault-details.md
          - docs/reference/preemption.md
          - docs/reference/sanitizers.md
          - docs/reference/upgrades.md
          - docs/reference/simulation.md
          - docs/reference/system-calls.md
          - docs/reference/hosts.md
          - docs/reference/attach.md
      - CI and nights:
          - docs/reference/regressions.md
          - docs/reference/suites.md
          - docs/reference/several-machines.md
          - docs/reference/secrets.md
      - Understanding results:
          - docs/reference/verdicts.md
          - docs/reference/valid-rules.md
          - docs/reference/reports.md
          - docs/reference/debugging.md
          - docs/reference/excuses.md
          - docs/reference/environment.md
          - docs/reference/formats.md
          - The results directory: results/README.md
      - Recorded histories:
          - docs/reference/histories.md
          - docs/reference/checker.md
          - docs/reference/libraries.md
      - Systems and bugs:
          - docs/reference/systems.md
          - docs/reference/service.md
          - docs/reference/what-has-run.md
          - docs/reference/our-findings.md
          - docs/reference/reproduced-bugs.md
  - Applications:
      - Overview: docs/applications/README.md
      - docs/applications/compose.md
      - docs/applications/operations.md
      - docs/applications/http-apis.md
      - docs/applications/tests-as-load.md
      - docs/applications/outside.md
      - docs/applications/serial.md
      - docs/applications/checks-without-code.md
      - docs/applications/requests.md
  - Contributing:
      - CONTRIBUTING.md
      - docs/inside/architecture.md
      - docs/inside/recipes.md
      - docs/inside/tests.md
      - docs/inside/manual.md
      - docs/inside/releasing.md
      - docs/inside/checking.md
      - docs/inside/probes.md
      - docs/inside/search.md
      - docs/inside/planted-bugs.md
      - docs/inside/performance.md
      - docs/inside/decisions.md
