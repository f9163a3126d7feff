package dev.ordeal.nemesis.virtual;

import dev.ordeal.nemesis.outside.CertificateAuthority;
import dev.ordeal.nemesis.outside.TrustStores;
import dev.ordeal.virtual.world.Equipment;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Makes the programs of a simulated machine trust the certificate authority of the run.
record TrustEquipment(Equipment rest, TrustStores stores) implements Equipment {
    @Override
    public @Nullable UnaryOperator<byte[]> amendment(String path) {
        return stores.amendment(path);
    }

    @Override
    public Map<String, String> variables() {
        return Map.of(TrustStores.NODE_VARIABLE, CertificateAuthority.FILE);
    }

    @Override
    public List<String> options(Loaded program) {
        TrustStores.VARIABLES.forEach(name -> stores.addUserBundle(program.variable(name)));
        return rest.options(program);
    }

    @Override
    public Map<String, byte[]> files() {
        return rest.files();
    }

    @Override
    public Map<String, UnaryOperator<byte[]>> devices() {
        return rest.devices();
    }

    @Override
    public @Nullable Consumer<byte[]> sink(String path) {
        return rest.sink(path);
    }
}
