name: Ordeal
description: Retests your kept findings and tests your upgrade on pull requests, and searches for new bugs every night.

inputs:
  mode:
    description: retest, nightly, or install to only put ordeal on the PATH. auto is nightly for scheduled and manual runs, and retest otherwise.
    default: auto
  suite:
    description: The suite for ordeal nightly.
    default: suite.yaml
  regressions:
    description: The directory or file for ordeal retest. By default the directory regressions. While that has no findings, the action searches for two minutes instead.
  retest-options:
    description: Options for ordeal retest, separated by spaces, such as --tries 10.
  upgrade-from:
    description: A Git revision, such as the base of a pull request. After the retest, the action searches the upgrade from it, and then the new version alone.
  skip-unchanged:
    description: With true, the search of the upgrade is skipped if no service differs from that revision. Otherwise the job then fails as undecided.
    default: 'false'
  explore-options:
    description: Options for the searches of the mode retest, separated by spaces, such as --budget 5m.
  nightly-options:
    description: Options for ordeal nightly, separated by spaces, such as --budget 30m.
  working-directory:
    description: The directory in which Ordeal runs and writes results.
    default: .
  name:
    description: The name of the uploaded artifact and of the cache. Each job of a workflow needs its own.
    default: ordeal
  archive:
    description: The path of a release archive to install. By default the action downloads the release of its own version.

runs:
  using: composite
  steps:
    - id: install
      shell: bash
      run: '"$GITHUB_ACTION_PATH/dist/action" install'
      env:
        INPUT_MODE: ${{ inputs.mode }}
        INPUT_ARCHIVE: ${{ inputs.archive }}
        INPUT_DIRECTORY: ${{ inputs.working-directory }}
        ACTION_REPOSITORY: ${{ github.action_repository }}
    - if: steps.install.outputs.mode == 'nightly'
      uses: actions/cache/restore@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
      with:
        path: ${{ steps.install.outputs.published }}
        key: ordeal/${{ inputs.name }}/${{ github.run_id }}-${{ github.run_attempt }}
        restore-keys: ordeal/${{ inputs.name }}/
    - if: steps.install.outputs.mode != 'install'
      shell: bash
      working-directory: ${{ inputs.working-directory }}
      run: '"$GITHUB_ACTION_PATH/dist/action" "$INPUT_MODE"'
      env:
        INPUT_MODE: ${{ steps.install.outputs.mode }}
        INPUT_SUITE: ${{ inputs.suite }}
        INPUT_REGRESSIONS: ${{ inputs.regressions }}
        INPUT_RETEST_OPTIONS: ${{ inputs.retest-options }}
        INPUT_UPGRADE_FROM: ${{ inputs.upgrade-from }}
        INPUT_SKIP_UNCHANGED: ${{ inputs.skip-unchanged }}
        INPUT_EXPLORE_OPTIONS: ${{ inputs.explore-options }}
        INPUT_NIGHTLY_OPTIONS: ${{ inputs.nightly-options }}
    # Pull requests from forks can read caches and artifacts, so both get only the masked copy.
    - id: publish
      if: always() && (steps.install.outputs.mode == 'nightly' || steps.install.outputs.mode == 'retest')
      shell: bash
      working-directory: ${{ inputs.working-directory }}
      run: '"$GITHUB_ACTION_PATH/dist/action" publish'
    # Also after a violation, so that the next night knows it.
    - if: always() && steps.publish.outcome == 'success' && steps.install.outputs.mode == 'nightly'
      uses: actions/cache/save@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
      with:
        path: ${{ steps.install.outputs.published }}
        key: ordeal/${{ inputs.name }}/${{ github.run_id }}-${{ github.run_attempt }}
    - if: always() && steps.publish.outcome == 'success'
      uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
      with:
        name: ${{ inputs.name }}
        if-no-files-found: ignore
        path: ${{ steps.install.outputs.published }}
