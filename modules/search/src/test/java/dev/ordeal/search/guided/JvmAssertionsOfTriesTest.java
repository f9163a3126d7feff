package dev.ordeal.search.guided;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.search.Specs;
import dev.ordeal.search.planning.Space;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.RunRules;
import dev.ordeal.workloads.plan.Scenario;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class JvmAssertionsOfTriesTest {
    @TempDir Path folder;

    private Space describeStore() throws IOException {
        return Specs.toSearchSpace(Specs.ofRegisters(Specs.describeStore(folder).toString(), 1));
    }

    @Test
    void theTriesOfAStoreEnableAssertionsAndTheirPlansKeepThat() throws IOException {
        Scenario plan = new GuidedPlans(describeStore()).plan(0);

        assertThat(PlanJson.read(PlanJson.write(plan)).rules().settings().enablesAssertions())
                .isTrue();
    }

    @Test
    void theVariantsOfAPlanWithoutAssertionsGetNone() throws IOException {
        Space store = describeStore();
        Scenario plan = new GuidedPlans(store).plan(0).withRules(RunRules.DEFAULT);
        Space around = new Space(store.base(), plan.rules(), Set.of(), null, null, plan);

        assertThat(around.rulesOfTries().settings().enablesAssertions()).isFalse();
    }
}
