package dev.ordeal.descriptions.image;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.descriptions.fetch.Fetched;
import dev.ordeal.descriptions.image.UnpackedImage.MountPoint;
import dev.ordeal.nemesis.system.Container.Owner;
import io.airlift.compress.v3.zstd.ZstdOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ImagesTest {
    private static final ImageSource APP = new ImageSource("app", "api", null);

    @TempDir private Path folder;

    /// JUnit would warn of each link in an image.
    @AfterEach
    void deleteCache() throws IOException {
        Fetched.delete(folder.resolve("cache"));
    }

    private Path save(String... layers) throws IOException {
        return TestImage.save(
                folder.resolve("images.tar"), "docker.io/library/app:latest", "{}", layers);
    }

    private UnpackedImage unpack(Path tar, MountPoint... points) throws IOException {
        Images images = new Images(folder.resolve("cache"), List.of(tar), Set.of());
        images.prepare(APP, List.of(points), note -> {});
        return images.prepared(APP, List.of(points));
    }

    @Test
    void upperLayersReplaceAndHideLowerOnes() throws IOException {
        Path root =
                unpack(
                                save(
                                        "a/kept=1\na/twin=>a/kept\na/gone/deep=2\nb/old=3\nc/file=4",
                                        "a/kept=5\n./a/.wh.gone=\nb/new=6\nb/.wh..wh..opq=\nc=7"))
                        .root();

        assertThat(root.resolve("a").toFile().list()).containsExactlyInAnyOrder("kept", "twin");
        assertThat(root.resolve("a/kept")).hasContent("5");
        assertThat(root.resolve("a/twin")).hasContent("1");
        assertThat(root.resolve("b").toFile().list()).containsExactly("new");
        assertThat(root.resolve("c")).hasContent("7");
        assertThat(Files.getLastModifiedTime(root.resolve("c")).toMillis()).isEqualTo(5_000);
    }

    @Test
    void linksAndDotsStayInTheImage() throws IOException {
        Path outside = Files.createDirectory(folder.resolve("outside"));

        Path root =
                unpack(save("link->" + outside + "\nlink/file=1\n../../../../outside/other=2"))
                        .root();

        assertThat(outside).isEmptyDirectory();
        assertThat(Path.of(root + outside.toString(), "file")).hasContent("1");
        assertThat(root.resolve("outside/other")).hasContent("2");
    }

    @Test
    void mountPointsAreOnlyInTheRootThatNeedsThem() throws IOException {
        Path tar = save("run/\nvar/run->/run");

        UnpackedImage image = unpack(tar, new MountPoint("/var/run/app.conf", true));

        assertThat(image.resolve("/var/run/app.conf")).isEqualTo("/run/app.conf");
        assertThat(image.root().resolve("run/app.conf")).isEmptyFile();
        assertThat(unpack(tar).root().resolve("run")).isEmptyDirectory();
    }

    @Test
    void ownersAreListedWhereTheyChange() throws IOException {
        assertThat(unpack(save("app/ @7\napp/own=1 @7\napp/roots=2")).index().owners())
                .isEqualTo(Map.of("/app", new Owner(7, 0), "/app/roots", new Owner(0, 0)));
    }

    @Test
    void aCompressedFileIsRead() throws IOException {
        Path packed = folder.resolve("images.tgz");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(packed))) {
            Files.copy(save("file=text"), out);
        }

        assertThat(unpack(packed).root().resolve("file")).hasContent("text");
    }

    @Test
    void aDamagedLayerIsNotKept() throws IOException {
        Path tar = save("file=right");
        Files.writeString(
                tar, Files.readString(tar, ISO_8859_1).replace("right", "wrong"), ISO_8859_1);

        assertThatThrownBy(() -> unpack(tar))
                .hasMessageContainingAll("images.tar", "is damaged", "docker save");
        assertThat(unpack(save("file=right")).root().resolve("file")).hasContent("right");
    }

    @Test
    void anImageThatComposeBuiltIsFoundByItsService() {
        assertThat(
                        List.of(
                                "shop-api:latest",
                                "shop_api:latest",
                                "shop-api:2",
                                "shop-rapi:latest",
                                "shop-admin-api:latest"))
                .filteredOn(tag ->
                        new ImageSource("", "api", null).isTagged(tag, Set.of("api", "admin-api")))
                .containsExactly("shop-api:latest", "shop_api:latest");
    }

    @Test
    void aSavedImageSaysThatItWasNeitherBuiltNorCompared() throws IOException {
        Images images = new Images(folder.resolve("cache"), List.of(save("file=text")), Set.of());
        var build = new ImageSource.Build(folder, folder.resolve("Dockerfile"), List.of());
        List<String> notes = new ArrayList<>();

        images.prepare(APP, List.of(), notes::add);
        images.prepare(new ImageSource("app", "api", build), List.of(), notes::add);
        images.prepare(new ImageSource("app@sha256:00", "api", null), List.of(), notes::add);

        assertThat(notes).hasSize(3);
        assertThat(notes.get(1)).endsWith("later changes in " + folder + " are not tested");
        assertThat(notes.get(2)).endsWith("the digest of app@sha256:00 was not compared");
    }

    @Test
    void zstdMayHaveSkippableFramesAndItsDamageIsExplained() throws IOException {
        Path packed = folder.resolve("images.tar.zst");
        try (OutputStream out = new ZstdOutputStream(Files.newOutputStream(packed))) {
            Files.copy(save("file=text"), out);
        }
        byte[] skippableFrame = HexFormat.of().parseHex("502a4d180400000000000000");
        Files.write(packed, skippableFrame, StandardOpenOption.APPEND);
        assertThat(unpack(packed).root().resolve("file")).hasContent("text");

        Path damaged = Files.copy(packed, folder.resolve("damaged.tar.zst"));
        Files.writeString(damaged, "no frame of zstd", StandardOpenOption.APPEND);
        assertThatThrownBy(() -> unpack(damaged))
                .hasMessageContainingAll("damaged.tar.zst", "zstd data is damaged", "gzip");
    }

    @Test
    void filesOfAKilledUnpackingAreDeleted() throws IOException {
        Files.createFile(Files.createDirectories(folder.resolve("cache/partial/1")).resolve("0"));

        assertThat(unpack(save("file=text")).root().resolve("file")).hasContent("text");
        assertThat(folder.resolve("cache/partial")).isEmptyDirectory();
    }

    @Test
    void usersAreLookedUpInTheImage() throws IOException {
        Accounts accounts = new Accounts("app:x:7:8::/home/app:/bin/sh", "staff:x:50:other,app");

        assertThat(accounts.user("app"))
                .isEqualTo(new Accounts.User(new Owner(7, 8), List.of(8, 50), "/home/app"));
        assertThat(accounts.user("99:staff"))
                .isEqualTo(new Accounts.User(new Owner(99, 50), List.of(50), "/"));
        assertThatThrownBy(() -> accounts.user("ap")).hasMessageContaining("no user \"ap\"");
    }

    @Test
    void namesBeyondAsciiNeedNoLocale() throws IOException {
        Path root = unpack(save("certs/fő 1+.crt=text\netc/link->../certs/fő 1+.crt")).root();

        assertThat(root.resolve("etc/link")).hasContent("text");
        assertThat(root.resolve("etc/link").toRealPath().toUri().getRawPath())
                .endsWith("/f%C5%91%201+.crt");
    }
}
