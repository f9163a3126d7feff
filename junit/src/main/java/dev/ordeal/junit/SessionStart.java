package dev.ordeal.junit;

import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/// Reads the [properties of the build][BuildProperties] before any test has run. JUnit finds it with `ServiceLoader`.
public final class SessionStart implements LauncherSessionListener {
    @Override
    public void launcherSessionOpened(LauncherSession session) {
        BuildProperties.load();
    }
}
