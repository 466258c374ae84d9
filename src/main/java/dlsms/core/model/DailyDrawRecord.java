package dlsms.core.model;

import dlsms.core.model.value.StableHash;

/** A record of the daily draw, held by {@code DrawBook}. */
public sealed interface DailyDrawRecord extends StateRecord permits DrawEntry, DrawResult {

    void hashInto(StableHash hash);
}
