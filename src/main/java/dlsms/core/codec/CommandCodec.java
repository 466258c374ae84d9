package dlsms.core.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import com.google.protobuf.WireFormat;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.seat.Cluster;
import dlsms.core.seat.Webhook;
import dlsms.core.seat.command.AccountCommand;
import dlsms.core.seat.command.AllocationCommand;
import dlsms.core.seat.command.ImportReservations;
import dlsms.core.seat.command.LendingCommand;
import dlsms.core.seat.command.MessagingCommand;
import dlsms.core.seat.command.NamesCommand;
import dlsms.core.seat.command.PartyCommand;
import dlsms.core.seat.command.PresenceCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.Micros;
import dlsms.core.seat.value.Proof;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.UserId;
import dlsms.core.seat.value.WaitlistId;
import dlsms.engine.node.NodeTooOldException;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.Membership;
import dlsms.wire.command.Cancel;
import dlsms.wire.command.CheckIn;
import dlsms.wire.command.Command;
import dlsms.wire.command.DropHistory;
import dlsms.wire.command.Found;
import dlsms.wire.command.LeaveWaitlist;
import dlsms.wire.command.Notify;
import dlsms.wire.command.Operation;
import dlsms.wire.command.RaiseLevel;
import dlsms.wire.command.SetPassword;
import dlsms.wire.command.SetRetention;
import dlsms.wire.command.SetTimeBack;
import dlsms.wire.command.Tick;
import dlsms.wire.command.WebhookRecord;
import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;

/** Requests as bytes of the log, and back. Any thread. */
public final class CommandCodec {

    private static final Parser<Command> WITHOUT_UNKNOWN = DiscardUnknownFieldsParser.wrap(Command.parser());

    private CommandCodec() {}

    /** As it goes to the log. What is finer than a microsecond is lost here. */
    public static byte[] encode(Request request) {
        var command =
                Command.newBuilder().setRequestId(request.requestId()).setActor(ValueCodec.encode(request.actor()));
        put(command, request.command());
        return command.build().toByteArray();
    }

    /**
     * What makes two requests the same one: the command without what may differ between two tries (salts, keys).
     *
     * @param encoded the request as it stands in the log
     */
    public static byte[] identity(byte[] encoded, SeatCommand command) {
        // Of all others the command's bytes stand in the log as they would be encoded once more, behind id and actor.
        return differsByTry(command)
                ? identity(command)
                : Arrays.copyOfRange(encoded, commandFrom(encoded), encoded.length);
    }

    /** Whether the node adds something to the command that may differ between two tries of one request. */
    private static boolean differsByTry(SeatCommand command) {
        return switch (command) {
            case SeatCommand.Register _, SeatCommand.SetPassword _, SeatCommand.InitializeCluster _ -> true;
            case PresenceCommand.Arrive _, PresenceCommand.PassGate _ -> true;
            case SeatCommand.SetTimeBack _ -> true; // to the moment of each attempt
            case AllocationCommand.Apply _ -> true; // each attempt brings another random code
            case SeatCommand.Reserve reserve -> reserve.late(); // not below level 2
            // A phone may change its network, and so its proof, between two tries.
            case SeatCommand.CheckIn checkIn -> checkIn.proof().isPresent();
            case SeatCommand.SitDown sitDown -> sitDown.proof().isPresent();
            case SeatCommand.Move move -> move.proof().isPresent();
            case PresenceCommand.ReportEmpty report -> report.proof().isPresent();
            case SeatCommand.ReserveSeveral _, SeatCommand.ChangeEnd _, SeatCommand.StepAway _ -> false;
            case SeatCommand.End _, SeatCommand.Cancel _, ImportReservations _, PartyCommand _ -> false;
            case SeatCommand.JoinWaitlist _, SeatCommand.LeaveWaitlist _, SeatCommand.Notify _ -> false;
            case SeatCommand.AddSeat _, SeatCommand.ChangeSeat _, SeatCommand.ImportSeats _ -> false;
            case SeatCommand.ChangePlace _, SeatCommand.SetBookingRules _, SeatCommand.SetOpeningHours _ -> false;
            case SeatCommand.ChangeUser _, SeatCommand.LinkPerson _, SeatCommand.ImportUsers _ -> false;
            case SeatCommand.SetCode _, SeatCommand.SignOut _, SeatCommand.EraseUser _, AccountCommand _ -> false;
            case SeatCommand.Tick _, SeatCommand.RenewTimeZone _, SeatCommand.RaiseLevel _ -> false;
            case SeatCommand.Operation _, SeatCommand.SetRetention _, SeatCommand.DropHistory _ -> false;
            case PresenceCommand.SeeScreen _, PresenceCommand.SuspendPresence _ -> false;
            case SeatCommand.OwnMessages _, MessagingCommand _, NamesCommand _, LendingCommand _ -> false;
        };
    }

    private static int commandFrom(byte[] encoded) {
        try {
            var fields = CodedInputStream.newInstance(encoded);
            int from = 0;
            for (int tag = fields.readTag(); isBeforeCommand(tag); tag = fields.readTag()) {
                fields.skipField(tag);
                from = fields.getTotalBytesRead();
            }
            return from;
        } catch (IOException e) {
            throw new CorruptDataException("a command of " + encoded.length + " bytes can't be decoded", e);
        }
    }

    private static boolean isBeforeCommand(int tag) {
        int field = WireFormat.getTagFieldNumber(tag);
        return field == Command.REQUEST_ID_FIELD_NUMBER || field == Command.ACTOR_FIELD_NUMBER;
    }

    private static byte[] identity(SeatCommand command) {
        var target = Command.newBuilder();
        put(target, command);
        if (target.hasRegister()) {
            target.getRegisterBuilder().clearPasswordHash();
        }
        if (target.hasSetPassword()) {
            target.getSetPasswordBuilder().clearPasswordHash();
        }
        if (target.hasReserve()) {
            target.getReserveBuilder().clearLate();
        }
        if (target.getLending().hasApply()) {
            target.getLendingBuilder().getApplyBuilder().clearCode();
        }
        PresenceCodec.clearProofs(target);
        if (target.hasFound()) {
            target.clearFound().setFound(Found.getDefaultInstance());
        }
        if (target.hasSetTimeBack()) {
            target.setSetTimeBack(SetTimeBack.getDefaultInstance());
        }
        return target.build().toByteArray();
    }

    private static void put(Command.Builder target, SeatCommand command) {
        switch (command) {
            case SeatCommand.InitializeCluster(Cluster cluster) -> target.setFound(ValueCodec.encodeFound(cluster));
            case SeatCommand.Register register -> target.setRegister(UserCodec.encode(register));
            case SeatCommand.AddSeat addSeat -> target.setAddSeat(SeatCodec.encode(addSeat));
            case SeatCommand.Reserve reserve -> target.setReserve(ReservationCodec.encode(reserve));
            case SeatCommand.CheckIn(ReservationId id, Optional<Proof> proof) ->
                target.setCheckIn(
                        CheckIn.newBuilder().setReservationId(id.value()).setProof(PresenceCodec.encode(proof)));
            case SeatCommand.Cancel(ReservationId id) ->
                target.setCancel(Cancel.newBuilder().setReservationId(id.value()));
            case SeatCommand.JoinWaitlist join -> target.setJoinWaitlist(WaitlistCodec.encode(join));
            case SeatCommand.LeaveWaitlist(WaitlistId id) ->
                target.setLeaveWaitlist(LeaveWaitlist.newBuilder().setWaitlistId(id.value()));
            case SeatCommand.Notify(SeatId seat, String message) ->
                target.setNotify(Notify.newBuilder().setSeatId(seat.value()).setMessage(message));
            case SeatCommand.Operation(String text, String sourceId) ->
                target.setOperation(Operation.newBuilder().setText(text).setSourceId(sourceId));
            case SeatCommand.Tick() -> target.setTick(Tick.getDefaultInstance());
            case SeatCommand.SetRetention(int days) ->
                target.setSetRetention(SetRetention.newBuilder().setDays(days));
            case SeatCommand.DropHistory() -> target.setDropHistory(DropHistory.getDefaultInstance());
            case SeatCommand.RaiseLevel(Level level, long asOf) ->
                target.setRaiseLevel(
                        RaiseLevel.newBuilder().setLevel(level.number()).setAsOf(asOf));
            case SeatCommand.SinceOne newer -> put(target, newer);
        }
    }

    private static void put(Command.Builder target, SeatCommand.SinceOne command) {
        switch (command) {
            case SeatCommand.ChangeEnd change -> target.setChangeEnd(ReservationCodec.encode(change));
            case SeatCommand.Move move -> target.setMove(ReservationCodec.encode(move));
            case SeatCommand.ReserveSeveral several -> target.setReserveSeveral(ReservationCodec.encode(several));
            case SeatCommand.SetTimeBack(Instant now) ->
                target.setSetTimeBack(SetTimeBack.newBuilder().setNow(Micros.of(now)));
            case SeatCommand.SitDown sitDown -> target.setSitDown(ReservationCodec.encode(sitDown));
            case SeatCommand.StepAway(ReservationId id) ->
                target.setStepAway(Cancel.newBuilder().setReservationId(id.value()));
            case SeatCommand.End(ReservationId id) ->
                target.setEnd(Cancel.newBuilder().setReservationId(id.value()));
            case SeatCommand.ChangeSeat change -> target.setChangeSeat(SeatCodec.encode(change));
            case SeatCommand.ImportSeats seats -> target.setImportSeats(SeatCodec.encode(seats));
            case SeatCommand.EraseUser(UserId user) ->
                target.setEraseUser(SetPassword.newBuilder().setUserId(user.value()));
            case SeatCommand.LinkPerson link -> target.setLinkPerson(UserCodec.encode(link));
            case SeatCommand.SinceTwo newer -> put(target, newer);
            case SeatCommand.SignOut(UserId user) ->
                target.setSignOut(SetPassword.newBuilder().setUserId(user.value()));
            case SeatCommand.SetCode code -> target.setSetCode(UserCodec.encode(code));
            case SeatCommand.ImportUsers users -> target.setImportUsers(UserCodec.encode(users));
            case SeatCommand.SetPassword(UserId user, String hash) ->
                target.setSetPassword(
                        SetPassword.newBuilder().setUserId(user.value()).setPasswordHash(hash));
            case SeatCommand.ChangePlace change -> target.setChangePlace(PlaceCodec.encode(change));
            case SeatCommand.SetBookingRules set -> target.setSetBookingRules(PlaceCodec.encode(set));
            case SeatCommand.ChangeUser change -> target.setChangeUser(UserCodec.encode(change));
            case SeatCommand.SetOpeningHours hours -> target.setSetOpeningHours(HoursCodec.encode(hours));
            case SeatCommand.RenewTimeZone(ZoneOffsets zone) -> target.setRenewTimeZone(HoursCodec.encode(zone));
        }
    }

    private static void put(Command.Builder target, SeatCommand.SinceTwo command) {
        switch (command) {
            case MessagingCommand.QueueMessages queue -> target.setQueueMessages(MessageCodec.encode(queue));
            case MessagingCommand.SettleMessages settle -> target.setSettleMessages(MessageCodec.encode(settle));
            case MessagingCommand.SetWebhook(Webhook webhook) -> target.setSetWebhook(MessageCodec.encode(webhook));
            case MessagingCommand.RemoveWebhook(String name) ->
                target.setRemoveWebhook(WebhookRecord.newBuilder().setName(name));
            case NamesCommand names -> NamesCodec.put(target, names);
            case SeatCommand.ChooseMessages choose -> target.setChooseMessages(UserCodec.encode(choose));
            case SeatCommand.MarkAddress mark -> target.setMarkAddress(UserCodec.encode(mark));
            case SeatCommand.Subscribe subscribe -> target.setSubscribe(SubscriptionCodec.encode(subscribe));
            case PresenceCommand presence -> PresenceCodec.put(target, presence);
            case PartyCommand party -> PartyCodec.put(target, party);
            case ImportReservations list -> target.setImportReservations(ReservationCodec.encode(list));
            case AccountCommand accounts -> AccountEndCodec.put(target, accounts);
            case LendingCommand lending -> target.setLending(LendingCodec.encode(lending));
        }
    }

    /**
     * From the log.
     *
     * @throws CorruptDataException where the bytes are no request
     * @throws NodeTooOldException where a later release has written them
     */
    public static Request decode(byte[] command) {
        try {
            Command decoded = Command.parseFrom(command);
            return new Request(
                    decoded.getRequestId(), ValueCodec.decode(decoded.getActor()), CommandDecoder.decode(decoded));
        } catch (InvalidProtocolBufferException e) {
            throw new CorruptDataException("a command of " + command.length + " bytes can't be decoded", e);
        }
    }

    /**
     * Whether this release knows all that {@code command} says, a field too that a later release has added. Such a
     * field makes the bytes longer than what is known of them.
     */
    public static boolean knows(byte[] command) {
        try {
            Command known = WITHOUT_UNKNOWN.parseFrom(command);
            return known.getBodyCase() != Command.BodyCase.BODY_NOT_SET && known.getSerializedSize() == command.length;
        } catch (InvalidProtocolBufferException e) {
            return false;
        }
    }

    /** An entry in words, for operators: one line, no secret, no hash of a password. */
    public static String describe(LogEntry entry) {
        return switch (entry.kind()) {
            case NOOP -> "noop";
            case MEMBERS -> "members " + Membership.decode(entry.command());
            case COMMAND -> CommandTexts.describe(decode(entry.command()));
        };
    }
}
