package dlsms.server;

import dlsms.feature.seats.SeatList;
import dlsms.feature.seats.SeatListCodec;
import dlsms.integration.cache.AnswerCache;
import dlsms.integration.cache.CacheSettings;
import dlsms.integration.cache.RedisAddress;
import dlsms.server.folder.NodeStorage;
import dlsms.server.metrics.CacheMetrics;
import dlsms.server.metrics.NodeMetrics;
import java.util.Optional;
import java.util.SortedMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The seat list cache, kept in memory and optionally in Redis. */
record SeatListCache(AnswerCache<SeatList> answers) implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SeatListCache.class);

    /** Creates the cache and connects to Redis in the background. */
    static SeatListCache open(Optional<RedisAddress> redis, NodeStorage store, NodeMetrics metrics) {
        var cacheMetrics = new CacheMetrics(metrics.registry());
        redis.ifPresent(address -> LOG.info("event=caching redis={}", address));
        var settings = new AnswerCache.Settings(redis, CacheSettings.DEFAULT);
        var answers = new AnswerCache<>(settings, new SeatListCodec(), store::cluster, cacheMetrics.latencyRecorder());
        answers.start();
        cacheMetrics.register(answers::statistics);
        return new SeatListCache(answers);
    }

    /** Invalidates the cached lists of branches whose changes the projector has committed. */
    void invalidate(SortedMap<String, Long> branches) {
        answers.invalidate(branches);
    }

    @Override
    public void close() {
        answers.close();
    }
}
