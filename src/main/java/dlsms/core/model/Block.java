package dlsms.core.model;

import dlsms.core.model.value.Micros;
import dlsms.core.model.value.StableHash;
import java.time.Instant;
import java.util.Optional;

/**
 * What staff said when they blocked an account.
 *
 * @param reason empty if they gave none
 * @param until when the block ends by itself
 */
public record Block(String reason, Optional<Instant> until) {

    public static final Block NONE = new Block("", Optional.empty());

    void hashInto(StableHash hash) {
        if (!reason.isEmpty()) {
            hash.add("block reason").add(reason);
        }
        until.ifPresent(end -> hash.add("blocked until").add(Micros.of(end)));
    }
}
