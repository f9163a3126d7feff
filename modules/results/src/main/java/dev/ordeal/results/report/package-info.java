/// The reports for people and build servers: the verdict as a sentence, its evidence, and the course of the run. They are made from
/// the record alone. Start reading at [ReportedRun], which runs the analyses, and then at
/// [dev.ordeal.results.report.files.Reports], which writes their results in each form.
///
/// The analyses (`findings`, `requests`, `nodes` and `cause`) read a `RunData` and the results of earlier analyses. The forms of the
/// report (`summary`, `rows`, `text`, `html` and `files`) read the finished `ReportedRun`.
///
/// `RunData` also has what only helps to explain a verdict: messages, requests, logs and disk calls. The first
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
