/// The runner: it carries out a plan on a cluster and records what happens. All code here runs on the single thread of the
/// cluster's scheduler. It does not block, start threads or read a clock. Start reading at [Runner].
///
/// `Runner` knows only the four phases of a run. Clients block on threads of their own, and hand their answers back.
///
/// ```
/// start: Readiness --> load: Load --> heal and final reads: Healing
///                            |
///       TimedLoad, EpisodeLoad, and UpgradeLoad around either
///                            |
///                        Timetable --> Traffic --> Arrivals --> Clients --> Recorder
///                            +-------> Rounds ---> Strikes ---> Cluster
/// ```
@NullMarked
package dev.ordeal.workloads.run;

import org.jspecify.annotations.NullMarked;
