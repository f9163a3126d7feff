package dev.ordeal.descriptions.yaml;

import java.nio.file.Path;
import java.util.List;

/// The key `ssh`: how the hosts of `--cluster ssh` get the nodes' programs.
///
/// @param install empty if there is no such command
record SshSection(List<Path> uploads, List<String> install) {
    /// @param here the directory of the description, which is uploaded unless the section lists other files
    static SshSection read(Section file, Path here) {
        Section ssh = file.section("ssh").orElse(null);
        if (ssh == null) {
            return new SshSection(List.of(here), List.of());
        }
        List<Path> uploads =
                ssh.optionalTexts("upload").orElse(List.of(".")).stream()
                        .map(typed -> here.resolve(typed).normalize())
                        .toList();
        List<String> install = Template.program(ssh.optionalTexts("install").orElse(List.of()));
        ssh.nothingElse();
        return new SshSection(uploads, install);
    }
}
