package dev.ordeal.cli.night;

import dev.ordeal.workloads.session.ExitCode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/// A board whose bugs are searched for one at a time. Each result is printed and saved at once.
public interface BugSearch {
    interface Command {
        /// The arguments that choose the subjects of a campaign.
        List<String> choosing(List<String> subjects);

        /// The arguments that choose one bug among the subjects of a campaign.
        List<String> choosingOne(List<String> subjects, String bug);

        /// The search with the parsed arguments.
        BugSearch inParts() throws IOException;
    }

    /// The bugs that this board can find, by their ids, and the correct systems in which it must find none.
    List<String> bugs();

    /// Searches for one of them.
    ///
    /// @param limit the time that it may take, if that is less than the options of the command say
    /// @return [ExitCode#VALID] if the result is as it should be; [ExitCode#VIOLATED] after a false alarm; [ExitCode#UNDECIDED] if the
    /// bug was not found; [ExitCode#FAILED] if this machine cannot run its system
    ExitCode search(String bug, Duration limit) throws IOException, InterruptedException;
}
