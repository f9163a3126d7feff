package dev.ordeal.junit;

import dev.ordeal.workloads.workload.ListedTest;
import dev.ordeal.workloads.workload.TestProperties;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/// Keeps a class's ordinary tests from running while the command line has the build [list][TestListing] those with [OrdealTest].
/// JUnit finds it with `ServiceLoader`.
public final class ListingFilter implements PostDiscoveryFilter {
    private final boolean isListing =
            System.getenv(TestProperties.variableOf(ListedTest.PROPERTY)) != null;

    @Override
    public FilterResult apply(TestDescriptor test) {
        return FilterResult.includedIf(
                !isListing
                        || !(test.getSource().orElse(null) instanceof MethodSource method)
                        || AnnotationSupport.isAnnotated(method.getJavaMethod(), OrdealTest.class));
    }
}
