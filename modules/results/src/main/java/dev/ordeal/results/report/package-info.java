/// The reports for people and build servers: the verdict as a sentence, its evidence, and the course of the run. They are made from
/// the record alone. Start reading at [ReportedRun], which makes the analyses of the packages below, and then at
/// [dev.ordeal.results.report.files.Reports], which writes them in each form.
///
/// The report also reads data that only helps to explain a verdict: messages, requests, logs and disk calls (`ReportedRun`). The first
/// screen derives from one `ChosenViolation`, which the judge puts first by its `Severity`. For replicas, `NodeReport` adds
/// `NodeStates` and the lines that `ExcerptChoice` ranks. `DamageTracer` finds the calls that wrote the damage, `Cause` builds the
/// opening summary, and only `Proof` and `SerialEpisode` state a cause. For a race, `Conflicts` picks what each request read that the
/// other wrote. `results.script` writes the script of `finding.md` from the history and the `RequestTemplates` in `operations.json`.
/// `Headlines` may reword a verdict, but never changes the kind or the site of evidence, from which `BugId` is derived. Most facts are
/// stored as fields. Triggers and symptoms are still stored as text, which classes such as `TriggerEvent`, `DiskCalls`, `Signature` and
/// `Exposure` parse.
@NullMarked
package dev.ordeal.results.report;

import org.jspecify.annotations.NullMarked;
