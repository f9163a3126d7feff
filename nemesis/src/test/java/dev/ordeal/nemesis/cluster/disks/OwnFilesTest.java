package dev.ordeal.nemesis.cluster.disks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OwnFilesTest {
    private Path node;
    private Path home;
    private Path data;
    private Path usersFile;

    @BeforeEach
    void makeFiles(@TempDir Path directory) throws IOException {
        node = Files.createDirectory(directory.resolve("n1"));
        home = Files.createDirectory(directory.resolve("home"));
        data = Files.createDirectory(node.toRealPath().resolve("data"));
        usersFile = Files.writeString(home.resolve("thesis"), "mine");
    }

    private boolean isOwn(Path file) throws IOException {
        return new OwnFiles(node).contains(file);
    }

    @Test
    void aFileIsOwnIfAllItsNamesAre() throws IOException {
        Path table = Files.writeString(data.resolve("table"), "rows");
        assertThat(isOwn(Files.createLink(data.resolve("checkpoint"), table))).isTrue();
        assertThat(isOwn(data.resolve("deleted"))).isTrue();
        assertThat(isOwn(Files.createLink(data.resolve("seed"), usersFile))).isFalse();
    }

    @Test
    void aWipeDeletesLinksAndNotWhatTheyLeadTo() throws IOException {
        Files.writeString(Files.createDirectory(data.resolve("wal")).resolve("1.log"), "entries");
        Files.createSymbolicLink(data.resolve("uploads"), home);
        Files.createLink(data.resolve("seed"), usersFile);

        assertThat(new OwnFiles(node).deleteData()).isEqualTo(3);

        assertThat(data).isEmptyDirectory();
        assertThat(usersFile).hasContent("mine");
    }

    @Test
    void aWipeLeavesAMountAsItIs() throws IOException {
        Path mount = Files.createDirectories(data.resolve("shared/uploads"));
        Path mounted = Files.writeString(mount.resolve("photo"), "mine");
        Path table = Files.writeString(data.resolve("shared/table"), "rows");

        assertThat(new OwnFiles(node, "1 1 0:1 / " + mount + " rw - ext4 /dev/sda rw").deleteData())
                .isEqualTo(1);

        assertThat(mounted).hasContent("mine");
        assertThat(table).doesNotExist();
    }

    @Test
    void aDataDirectoryThatLeadsOutOfTheRunIsNotWiped() throws IOException {
        Files.delete(data);
        Files.createSymbolicLink(data, home);

        assertThatThrownBy(() -> new OwnFiles(node).deleteData())
                .hasMessageContaining("outside of the run");

        assertThat(usersFile).hasContent("mine");
    }

    @Test
    void noSymbolicLinkLeadsToTheUsersFiles() throws IOException {
        assertThat(isOwn(Files.createSymbolicLink(data.resolve("seed"), usersFile))).isFalse();
        assertThat(isOwn(Files.createSymbolicLink(data.resolve("dangling"), home.resolve("new"))))
                .isFalse();
        Path uploads = Files.createSymbolicLink(data.resolve("uploads"), home);
        assertThat(isOwn(uploads.resolve("thesis"))).isFalse();
        assertThat(isOwn(uploads.resolve("new"))).isFalse();
    }

    @Test
    void theDataDirectoryItselfMayBeALink() throws IOException {
        Files.delete(data);
        assertThat(isOwn(Files.createSymbolicLink(data, home).resolve("thesis"))).isFalse();
    }

    @Test
    void theOnlyOwnMountIsTheNodesDisk() throws IOException {
        Path log = Files.writeString(data.resolve("log"), "entries");
        Path mounted = Files.writeString(data.resolve("my notes"), "mine");
        String mounts =
                """
                1 0 8:1 / / rw - ext4 /dev/sda1 rw
                2 1 7:0 /data %1$s rw - ext4 /dev/loop0 rw
                3 2 8:1 /home/notes %1$s/my\\040notes rw - ext4 /dev/sda1 rw
                """
                        .formatted(data);
        assertThat(new OwnFiles(node, mounts).contains(log)).isFalse();

        // Like the bind mount of a disk, it gives the directory a second name.
        Files.createSymbolicLink(node.resolve("disk"), node);
        assertThat(new OwnFiles(node, mounts).contains(log)).isTrue();
        assertThat(new OwnFiles(node, mounts).contains(mounted)).isFalse();
    }
}
