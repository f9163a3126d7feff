/// Turns what users describe into tested systems: `ordeal.yaml`, compose projects, images and operations.
/// Start reading at [dev.ordeal.descriptions.yaml.YamlSystem].
///
/// From a compose file to running nodes:
///
/// - `yaml` reads `ordeal.yaml` into a `Description`, which becomes a `TestedSystem`.
/// - `compose` loads, merges and interpolates the compose files (`ComposeFile`).
/// - `image` builds or pulls the images, and unpacks them into the cache (`Images`). This happens before the run, which cannot reach an
///   engine.
/// - `ServiceImage` derives each node's command, user and mounts. `LinuxHost`, in `nemesis.virtual`, then starts the nodes on simulated
///   machines.
/// - `operations` sends the described requests, and reads the checks' data (`DescribedClient`).
/// - `rows` reads the rows that an episode has changed (`RowReader`), which `EpisodeRows` in `applicationchecks.serial` turns into
///   reads.
///
/// On the user's Docker engine, `isolation` starts a private copy of the project instead (`EngineProject`).
@NullMarked
package dev.ordeal.descriptions;

import org.jspecify.annotations.NullMarked;
