package com.example;

import dev.ordeal.nemesis.system.Claims;

/// A system of another jar, for the workload of that jar.
public final class VisitorStore extends StoreSystem {
    @Override
    public String name() {
        return "visitors";
    }

    @Override
    public Claims claims() {
        return Claims.linearizable("register", "visits").without("cas");
    }
}
