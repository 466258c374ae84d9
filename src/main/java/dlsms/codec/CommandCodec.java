package dlsms.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import com.google.protobuf.WireFormat;
import dlsms.hours.ZoneOffsets;
import dlsms.node.NodeTooOldException;
import dlsms.raft.LogEntry;
import dlsms.raft.Membership;
import dlsms.seat.AccountCommand;
import dlsms.seat.AllocationCommand;
import dlsms.seat.BookingRules;
import dlsms.seat.Cluster;
import dlsms.seat.ImportReservations;
import dlsms.seat.LendingCommand;
import dlsms.seat.Level;
import dlsms.seat.MessagingCommand;
import dlsms.seat.Micros;
import dlsms.seat.NamesCommand;
import dlsms.seat.PartyCommand;
import dlsms.seat.PresenceCommand;
import dlsms.seat.Proof;
import dlsms.seat.ReservationId;
import dlsms.seat.SeatCommand;
import dlsms.seat.SeatId;
import dlsms.seat.UserId;
import dlsms.seat.WaitlistId;
import dlsms.seat.Webhook;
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
import java.util.TreeMap;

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

    private static boolean differsByTry(SeatCommand command) {
        return command instanceof SeatCommand.Register
                || command instanceof SeatCommand.Reserve reserve && reserve.late() // not below level 2
                || hasProof(command) // a phone may change its network between two tries
                || command instanceof PresenceCommand.Arrive
                || command instanceof PresenceCommand.PassGate
                || command instanceof SeatCommand.SetPassword
                || command instanceof AllocationCommand.Apply // each attempt brings another random code
                || command instanceof SeatCommand.InitializeCluster
                || command instanceof SeatCommand.SetTimeBack; // to the moment of each attempt
    }

    private static boolean hasProof(SeatCommand command) {
        return switch (command) {
            case SeatCommand.CheckIn checkIn -> checkIn.proof().isPresent();
            case SeatCommand.SitDown sitDown -> sitDown.proof().isPresent();
            case SeatCommand.Move move -> move.proof().isPresent();
            case PresenceCommand.ReportEmpty report -> report.proof().isPresent();
            default -> false;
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
            return new Request(decoded.getRequestId(), ValueCodec.decode(decoded.getActor()), decode(decoded));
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

    private static SeatCommand decode(Command command) {
        return switch (command.getBodyCase()) {
            case FOUND -> new SeatCommand.InitializeCluster(ValueCodec.decode(command.getFound()));
            case REGISTER -> UserCodec.decode(command.getRegister());
            case ADD_SEAT -> SeatCodec.decode(command.getAddSeat());
            case RESERVE -> ReservationCodec.decode(command.getReserve());
            case CHECK_IN ->
                new SeatCommand.CheckIn(
                        new ReservationId(command.getCheckIn().getReservationId()),
                        PresenceCodec.proof(command.getCheckIn().getProof()));
            case CANCEL ->
                new SeatCommand.Cancel(new ReservationId(command.getCancel().getReservationId()));
            case JOIN_WAITLIST -> WaitlistCodec.decode(command.getJoinWaitlist());
            case LEAVE_WAITLIST ->
                new SeatCommand.LeaveWaitlist(
                        new WaitlistId(command.getLeaveWaitlist().getWaitlistId()));
            case NOTIFY ->
                new SeatCommand.Notify(
                        new SeatId(command.getNotify().getSeatId()),
                        command.getNotify().getMessage());
            case OPERATION ->
                new SeatCommand.Operation(
                        command.getOperation().getText(), command.getOperation().getSourceId());
            case TICK -> new SeatCommand.Tick();
            case SET_RETENTION ->
                new SeatCommand.SetRetention(command.getSetRetention().getDays());
            case DROP_HISTORY -> new SeatCommand.DropHistory();
            case RAISE_LEVEL ->
                new SeatCommand.RaiseLevel(
                        Levels.decode(command.getRaiseLevel().getLevel()),
                        command.getRaiseLevel().getAsOf());
            default -> decodeNewer(command);
        };
    }

    private static SeatCommand decodeNewer(Command command) {
        return switch (command.getBodyCase()) {
            case CHANGE_END -> ReservationCodec.decode(command.getChangeEnd());
            case MOVE -> ReservationCodec.decode(command.getMove());
            case RESERVE_SEVERAL -> ReservationCodec.decode(command.getReserveSeveral());
            case SET_TIME_BACK ->
                new SeatCommand.SetTimeBack(
                        Micros.toInstant(command.getSetTimeBack().getNow()));
            case SIT_DOWN -> ReservationCodec.decode(command.getSitDown());
            case STEP_AWAY ->
                new SeatCommand.StepAway(new ReservationId(command.getStepAway().getReservationId()));
            case END -> new SeatCommand.End(new ReservationId(command.getEnd().getReservationId()));
            case CHANGE_SEAT -> SeatCodec.decode(command.getChangeSeat());
            case IMPORT_SEATS -> SeatCodec.decode(command.getImportSeats());
            case ERASE_USER ->
                new SeatCommand.EraseUser(new UserId(command.getEraseUser().getUserId()));
            case SIGN_OUT ->
                new SeatCommand.SignOut(new UserId(command.getSignOut().getUserId()));
            case SET_CODE -> UserCodec.decode(command.getSetCode());
            case IMPORT_USERS -> UserCodec.decode(command.getImportUsers());
            case SET_PASSWORD ->
                new SeatCommand.SetPassword(
                        new UserId(command.getSetPassword().getUserId()),
                        command.getSetPassword().getPasswordHash());
            case CHANGE_PLACE -> PlaceCodec.decode(command.getChangePlace());
            case SET_BOOKING_RULES -> decode(PlaceCodec.decode(command.getSetBookingRules()));
            case CHANGE_USER -> UserCodec.decode(command.getChangeUser());
            case SET_OPENING_HOURS -> HoursCodec.decode(command.getSetOpeningHours());
            case RENEW_TIME_ZONE -> new SeatCommand.RenewTimeZone(HoursCodec.decode(command.getRenewTimeZone()));
            default -> decodeSinceTwo(command);
        };
    }

    private static SeatCommand decodeSinceTwo(Command command) {
        return switch (command.getBodyCase()) {
            case KEEP_NAMES -> new NamesCommand.KeepNames(command.getKeepNames().getDays());
            case DROP_NAMES -> NamesCodec.decode(command.getDropNames());
            case CHOOSE_MESSAGES -> UserCodec.decode(command.getChooseMessages());
            case MARK_ADDRESS -> UserCodec.decode(command.getMarkAddress());
            case SUBSCRIBE -> SubscriptionCodec.decode(command.getSubscribe());
            case LINK_PERSON -> UserCodec.decode(command.getLinkPerson());
            case QUEUE_MESSAGES -> MessageCodec.decode(command.getQueueMessages());
            case SETTLE_MESSAGES -> MessageCodec.decode(command.getSettleMessages());
            case SET_WEBHOOK -> new MessagingCommand.SetWebhook(MessageCodec.decode(command.getSetWebhook()));
            case REMOVE_WEBHOOK ->
                new MessagingCommand.RemoveWebhook(command.getRemoveWebhook().getName());
            case ARRIVE -> PresenceCodec.decode(command.getArrive());
            case PASS_GATE -> PresenceCodec.decode(command.getPassGate());
            case REPORT_EMPTY -> PresenceCodec.decode(command.getReportEmpty());
            case SEE_SCREEN -> new PresenceCommand.SeeScreen(PresenceCodec.decode(command.getSeeScreen()));
            case SUSPEND_PRESENCE ->
                new PresenceCommand.SuspendPresence(PresenceCodec.decode(command.getSuspendPresence()));
            case CHANGE_PARTY -> PartyCodec.decode(command.getChangeParty());
            case ANSWER_INVITATION -> PartyCodec.decode(command.getAnswerInvitation());
            case DECIDE_APPROVAL -> PartyCodec.decode(command.getDecideApproval());
            case IMPORT_RESERVATIONS -> ReservationCodec.decode(command.getImportReservations());
            case SET_UNUSED_MONTHS, NOTE_USE, END_ACCOUNTS, REVIEW_ACCOUNTS -> AccountEndCodec.decode(command);
            case LENDING -> LendingCodec.decode(command.getLending());
            default -> throw unknown(command);
        };
    }

    private static SeatCommand decode(BookingRules rules) {
        return new SeatCommand.SetBookingRules(rules.scope(), new TreeMap<>(rules.values()), rules.terms());
    }

    private static RuntimeException unknown(Command command) {
        return command.getUnknownFields().asMap().isEmpty()
                ? new CorruptDataException("a command of no kind stands in the log")
                : new NodeTooOldException("the log has a command that this release doesn't know");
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
