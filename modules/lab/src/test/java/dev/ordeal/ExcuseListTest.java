package dev.ordeal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.failure.Excuse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Each excuse is in the manual, and has a test with a bug that it must not hide.
final class ExcuseListTest {
    private static final Path HOME = Path.of(System.getProperty("ordeal.home"));

    private record Guard(String module, String testClass, String method) {}

    /// A new excuse does not compile until it has its test here.
    private static Guard guardOf(Excuse excuse) {
        return switch (excuse) {
            case DISK_FAILED, CALL_FAILED ->
                    new Guard("checker", "ExcuseTest", "aDiskFaultHidesNoOtherFailure");
            case BIT_FLIPPED, FILE_DAMAGED ->
                    new Guard("checker", "ExcuseTest", "noFaultHidesASegmentationFault");
            case DAMAGE_FOUND_LATER ->
                    new Guard(
                            "checker",
                            "ExcuseTest",
                            "damageThatANodeRunsWithHidesNoAssertionAboutSomethingElse");
            case MEMBER_REMOVED, FAULT_STEPS ->
                    new Guard("checker", "ExcuseTest", "anExpectedExitHidesNoCrash");
            case STOPPING -> new Guard("nemesis", "NodeFailureTest", "aStopHidesNoCrash");
            case NOT_BEGUN ->
                    new Guard(
                            "nemesis",
                            "NodeFailureTest",
                            "aSignalIsAFindingOnceTheProgramHasBegun");
            case RESTART_POLICY, ONE_SHOT ->
                    new Guard("nemesis", "RestartStateTest", "aPolicyHidesNoBug");
            case KEPT_RUNNING ->
                    new Guard("nemesis", "NodeFailureTest", "aMentionOfAFailureHidesNoEnd");
            case OLD_VERSION ->
                    new Guard("nemesis", "NodeFailureTest", "theOldVersionHidesOnlyAnUnfitJob");
            case ALLOWED ->
                    new Guard("nemesis", "NodeFailureTest", "anAllowedLineHidesNoCrashAfterIt");
            case INCIDENT ->
                    new Guard(
                            "checker",
                            "IncidentReviewTest",
                            "aCrashBeforeTheIncidentStandsAndOneAfterItDoesNot");
            case SUSPENSION ->
                    new Guard(
                            "checker",
                            "IncidentReviewTest",
                            "onlyASuspensionAfterTheLoadExplainsLateAnswers");
            case TORN_LINE ->
                    new Guard("nemesis", "LoggedRulesTest", "aLineIsTornOnlyWhereItsWriteWasCut");
            case BODY_CUT ->
                    new Guard(
                            "nemesis",
                            "ClientConnectionTest",
                            "anUnframedValueIsUnknownOnlyIfANodeWentDown");
            case SESSION_ENDED ->
                    new Guard(
                            "checker",
                            "HeldLocksTest",
                            "aFaultThatHasEndedHidesNoSecondGrantInACalmSystem");
            case CLOCK_CHANGED ->
                    new Guard(
                            "checker",
                            "HeldLocksTest",
                            "aClockFaultThatHasEndedHidesNoSecondGrant");
            case DATA_ERASED ->
                    new Guard("nemesis", "LoggedRulesTest", "aLaterErasureHidesNoForgottenVote");
            case NOT_SAVED_YET ->
                    new Guard(
                            "nemesis",
                            "LoggedRulesTest",
                            "termsAndVotesBindOnceTheNodeHadTimeToSaveThem");
            case SIZE_REFUSED ->
                    new Guard("modules/search", "SizeRefusalTest", "aRefusalHidesNoWrongData");
            case NODE_COUNT_REFUSED ->
                    new Guard(
                            "modules/cli",
                            "DoubtsIT",
                            "segmentationFaultAtTheFirstStartIsAViolation");
            case VARYING_FIELD ->
                    new Guard(
                            "modules/application-checks",
                            "SerialCheckTest",
                            "aFieldThatOnlyAHoldChangesHidesNoOther");
            case JOB_ATTEMPTS ->
                    new Guard(
                            "modules/application-checks",
                            "SerialCheckTest",
                            "onlyTheGrownCountOfAJobsAttemptsIsExcused");
            case NUMBER_GAP ->
                    new Guard(
                            "modules/application-checks",
                            "SerialCheckTest",
                            "onlyTheNumbersOfRowsMayHaveAGap");
            case LATE_JOB ->
                    new Guard(
                            "modules/application-checks",
                            "SerialCheckTest",
                            "aLateJobHidesNoDuplicate");
            case LATER_RETRY ->
                    new Guard(
                            "modules/application-checks",
                            "SerialCheckTest",
                            "aRetryThatWasToldToWaitPassesOnlyIfALaterOneCompletesTheWork");
            case CALL_OF_START ->
                    new Guard(
                            "modules/application-checks",
                            "SerialCheckTest",
                            "aCallOfTheStartHidesNoSecondEffect");
            case ERROR_OF_HOLD ->
                    new Guard(
                            "modules/application-checks",
                            "SerialCheckTest",
                            "anAbortedTransactionHidesNoWrongData");
            case READ_TOO_EARLY ->
                    new Guard(
                            "modules/search",
                            "SerialSearchTest",
                            "anAnomalyThatNothingExplainsIsUndecidedAlthoughItDoesNotShowAgain");
            case LIMITED_OR_EXPIRED ->
                    new Guard(
                            "modules/application-checks",
                            "OldObjectsTest",
                            "aRateLimitHidesNoRequestThatNeverWorks");
            case ACCEPTED ->
                    new Guard(
                            "modules/application-checks",
                            "SerialCheckTest",
                            "anAcceptedFindingHidesNoOtherField");
        };
    }

    @ParameterizedTest
    @EnumSource
    void eachExcuseHasATestWithABugThatItMustNotHide(Excuse excuse) throws IOException {
        Guard guard = guardOf(excuse);
        List<Path> files;
        try (Stream<Path> sources =
                Files.walk(HOME.resolve(guard.module).resolve("src/test/java"))) {
            files = sources.filter(file -> file.endsWith(guard.testClass + ".java")).toList();
        }

        assertThat(files).hasSize(1);
        assertThat(Files.readString(files.getFirst()))
                .contains("void " + guard.method + "(")
                .doesNotContain("@Disabled");
    }

    @ParameterizedTest
    @EnumSource
    void theManualListsEachExcuse(Excuse excuse) throws IOException {
        assertThat(Files.readString(HOME.resolve("docs/reference/excuses.md")))
                .contains("`" + excuse.words() + "`");
    }
}
