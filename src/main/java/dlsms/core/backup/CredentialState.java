package dlsms.core.backup;

import dlsms.core.model.User;
import dlsms.core.storage.AppliedRecords;
import dlsms.core.storage.AppliedState;
import dlsms.core.storage.ColumnFamily;
import dlsms.core.storage.Cursor;
import dlsms.core.storage.MessageRecords;
import dlsms.core.storage.MetaKey;
import dlsms.core.storage.RecordKind;
import dlsms.core.storage.RocksFolder;
import dlsms.core.storage.StoppedNodeSummary;
import dlsms.wire.command.ClusterRecord;
import dlsms.wire.command.WebhookRecord;
import dlsms.wire.command.WebhookRecords;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The database records that determine which keys are valid. */
record CredentialState(
        ClusterRecord cluster, AppliedState appliedState, Map<Integer, User> users, List<WebhookRecord> webhooks) {

    static CredentialState read(RocksFolder folder) {
        return new CredentialState(
                StoppedNodeSummary.readClusterRecord(folder).orElse(ClusterRecord.getDefaultInstance()),
                AppliedRecords.read(folder),
                readUsers(folder),
                folder.get(ColumnFamily.META, MetaKey.WEBHOOKS)
                        .map(MessageRecords::webhooks)
                        .map(WebhookRecords::getWebhooksList)
                        .orElse(List.of()));
    }

    static Map<Integer, User> readUsers(RocksFolder folder) {
        var users = new TreeMap<Integer, User>();
        try (Cursor cursor = folder.cursor(ColumnFamily.USERS).seekToFirst()) {
            for (; cursor.isValid(); cursor.next()) {
                User user = RecordKind.USER.read(cursor.key(), cursor.value());
                users.put(user.number(), user);
            }
        }
        return users;
    }

    /**
     * Returns whether this state is the same as {@code earlier} or a later version of it, even if the cluster was
     * restored or recovered in between.
     */
    boolean descendsFrom(CredentialState earlier) {
        long index = earlier.appliedState.position().index();
        String id = earlier.cluster.getClusterId();
        boolean isSameCluster = cluster.getClusterId().equals(id)
                || cluster.getFormerClusterIdsList().contains(id);
        return isSameCluster
                ? appliedState.position().index() >= index
                : cluster.getPredecessorsList().stream()
                        .anyMatch(each -> each.getTokenSecret().equals(earlier.cluster.getTokenSecret())
                                && each.getIndex() >= index);
    }

    @Override
    public String toString() {
        return "Credentials(" + cluster.getClusterId() + ")"; // omits the secrets
    }
}
