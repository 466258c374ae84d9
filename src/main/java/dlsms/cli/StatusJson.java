package dlsms.cli;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import dlsms.client.NodeAddress;
import dlsms.wire.library.GetStatusResponse;
import dlsms.wire.library.Member;
import dlsms.wire.library.PeerProgress;
import java.util.List;

/** Converts node statuses to JSON, with one object per node. */
final class StatusJson {

    private StatusJson() {}

    static JsonArray of(List<StatusResult> statuses) {
        return Json.list(statuses, StatusJson::toJson);
    }

    private static JsonObject toJson(StatusResult status) {
        return switch (status) {
            case StatusResult.Answered answered -> responseJson(answered);
            case StatusResult.Failed failure -> failureJson(failure);
        };
    }

    static JsonObject failureJson(StatusResult.Failed failure) {
        JsonObject json = nodeJson(failure.address(), failure.refused());
        json.addProperty("error", failure.reason());
        return json;
    }

    private static JsonObject nodeJson(NodeAddress address, boolean reachable) {
        var json = new JsonObject();
        json.addProperty("address", address.toString());
        json.addProperty("reachable", reachable);
        return json;
    }

    private static JsonObject nodeJson(NodeAddress address, GetStatusResponse status) {
        JsonObject json = nodeJson(address, true);
        json.addProperty("node", status.getNodeId());
        return json;
    }

    private static JsonObject responseJson(StatusResult.Answered answered) {
        GetStatusResponse status = answered.status();
        JsonObject json = nodeJson(answered.address(), status);
        json.addProperty("cluster", status.getClusterId());
        json.addProperty("role", status.getRole());
        json.addProperty("leader", status.getLeaderId());
        json.addProperty("term", status.getTerm());
        json.addProperty("last", status.getLastIndex());
        json.addProperty("commit", status.getCommitIndex());
        json.addProperty("applied", status.getAppliedIndex());
        json.addProperty("state_hash", status.getStateHash());
        json.addProperty("log_hash", status.getLogHash());
        json.addProperty("live_reservations", status.getLiveReservations());
        addServerFields(json, status);
        addLevelFields(json, status);
        json.add("voters", votersJson(status));
        json.add("token_secrets", Json.stringArray(status.getTokenSecretsList()));
        json.add("token_secrets_differ", Json.stringArray(status.getTokenSecretsDifferList()));
        json.add("projection", projectionJson(status));
        json.add("members", Json.list(status.getMembersList(), StatusJson::memberJson));
        json.add("peers", Json.list(status.getPeersList(), StatusJson::peerJson));
        return json;
    }

    /** Adds the disk, snapshot and clock fields. */
    private static void addServerFields(JsonObject json, GetStatusResponse status) {
        json.addProperty("syncs", status.getSyncs());
        json.addProperty("synced_entries", status.getSyncedEntries());
        json.addProperty("cpu_millis", status.getCpuMillis());
        json.addProperty("base", status.getBaseIndex());
        json.addProperty("log_bytes", status.getLogBytes());
        json.addProperty("disk", status.getDiskHealth());
        json.addProperty("snapshot_sent", status.getSnapshots().getSentIndex());
        json.addProperty("snapshot_installed", status.getSnapshots().getInstalledIndex());
        json.addProperty("retention_days", status.getRetentionDays());
        json.addProperty("clocks_agree", status.getClocksAgree());
        json.addProperty("clock_offset_millis", status.getClockOffsetMillis());
        json.addProperty("state_ahead_millis", status.getStateAheadMillis());
        json.addProperty("outside", status.getOutside());
    }

    private static void addLevelFields(JsonObject json, GetStatusResponse status) {
        json.addProperty("level", status.getLevel());
        json.addProperty("level_known", status.getLevelKnown());
        json.addProperty("release", status.getRelease());
        json.addProperty("upgrade_held", status.getUpgradeHeld());
    }

    /** Returns the JSON object that {@code upgrade} prints for a node. */
    static JsonObject levelJson(NodeAddress address, GetStatusResponse status) {
        JsonObject json = nodeJson(address, status);
        addLevelFields(json, status);
        return json;
    }

    /** Returns the JSON object that {@code projection status} prints for a node. */
    static JsonObject projectionJson(NodeAddress address, GetStatusResponse status) {
        JsonObject json = nodeJson(address, status);
        json.add("projection", projectionJson(status));
        return json;
    }

    private static JsonElement votersJson(GetStatusResponse status) {
        if (!status.hasVoters()) {
            return JsonNull.INSTANCE;
        }
        var voters = status.getVoters();
        var json = new JsonObject();
        json.addProperty("answering", voters.getAnswering());
        json.addProperty("needed", voters.getNeeded());
        json.addProperty("all", voters.getAll());
        json.addProperty("majority_lost", voters.getMajorityLost());
        return json;
    }

    private static JsonElement projectionJson(GetStatusResponse status) {
        if (!status.hasProjection()) {
            return JsonNull.INSTANCE;
        }
        var projection = status.getProjection();
        var json = new JsonObject();
        json.addProperty("state", projection.getState());
        json.addProperty("database", projection.getDatabase());
        json.addProperty("index", projection.hasIndex() ? projection.getIndex() : null);
        json.addProperty("lag_entries", projection.getLagEntries());
        json.addProperty("lag_millis", projection.getLagMillis());
        json.addProperty("epoch", projection.getEpoch());
        json.addProperty("rows_rebuilt", projection.getRowsRebuilt());
        json.addProperty("alarm", projection.getAlarm());
        json.addProperty("problem", projection.getProblem());
        return json;
    }

    static JsonObject memberJson(Member member) {
        var json = new JsonObject();
        json.addProperty("node", member.getId());
        json.addProperty("address", member.getAddress());
        json.addProperty("role", member.getRole());
        json.addProperty("disk", Long.toHexString(member.getDisk()));
        return json;
    }

    private static JsonObject peerJson(PeerProgress peer) {
        var json = new JsonObject();
        json.addProperty("node", peer.getNodeId());
        json.addProperty("match", peer.getMatchIndex());
        json.addProperty("next", peer.getNextIndex());
        json.addProperty("active", peer.getActive());
        json.addProperty("state", peer.getState());
        return json;
    }
}
