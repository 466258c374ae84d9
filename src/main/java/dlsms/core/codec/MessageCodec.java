package dlsms.core.codec;

import com.google.protobuf.ByteString;
import dlsms.core.model.Announcement;
import dlsms.core.model.EmailedEntry;
import dlsms.core.model.LoanUpdate;
import dlsms.core.model.MessageProgress;
import dlsms.core.model.NoticeDetails;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.Webhook;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.MessagingCommand;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.NoticeId;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.UserSet;
import dlsms.wire.command.AffectedPeople;
import dlsms.wire.command.AnnouncementRecord;
import dlsms.wire.command.EmailedEntryRecord;
import dlsms.wire.command.LoanNewsRecord;
import dlsms.wire.command.MessageProgressRecord;
import dlsms.wire.command.MessageRecord;
import dlsms.wire.command.NoticePosition;
import dlsms.wire.command.NoticeRecord;
import dlsms.wire.command.PostponedMessage;
import dlsms.wire.command.QueueMessages;
import dlsms.wire.command.SettleMessages;
import dlsms.wire.command.WebhookRecord;
import dlsms.wire.command.WebhookRecords;
import java.util.List;
import java.util.Optional;

/** Encodes and decodes queued messages, webhooks and their commands. */
public final class MessageCodec {

    private MessageCodec() {}

    public static MessageRecord encode(QueuedMessage message) {
        return MessageRecord.newBuilder()
                .setId(message.id())
                .setChannel(message.channel().name())
                .setTarget(message.target())
                .setNotice(encode(message.notice()))
                .setAttempts(message.attempts())
                .setNextAttempt(Micros.of(message.nextAttempt()))
                .setUsefulUntil(Micros.of(message.usefulUntil()))
                .setProblem(message.problem())
                .build();
    }

    /** @throws CorruptDataException if this release doesn't know the channel or the kind of notice */
    public static QueuedMessage decode(MessageRecord message) {
        return new QueuedMessage(
                message.getId(),
                parseEnum(MessageChannel.class, message.getChannel()),
                message.getTarget(),
                decode(message.getNotice()),
                message.getAttempts(),
                Micros.toInstant(message.getNextAttempt()),
                Micros.toInstant(message.getUsefulUntil()),
                message.getProblem());
    }

    private static NoticeRecord encode(PersonalNotice notice) {
        var record = NoticeRecord.newBuilder()
                .setId(encode(notice.id()))
                .setUserId(notice.user().value())
                .setKind(notice.kind().name())
                .setTime(Micros.of(notice.time()))
                .setReason(notice.reason())
                .setBranch(notice.branch());
        notice.reservation().map(ReservationCodec::encode).ifPresent(record::setReservation);
        notice.seat().map(SeatId::value).ifPresent(record::setSeatId);
        notice.replaces().map(ReservationId::value).ifPresent(record::setReplacesId);
        notice.until().map(Micros::of).ifPresent(record::setUntil);
        notice.since().map(Micros::of).ifPresent(record::setSince);
        notice.period().map(ValueCodec::encode).ifPresent(record::setWanted);
        notice.loan().map(MessageCodec::encode).ifPresent(record::setLoan);
        record.setAcceptsOffer(notice.details().acceptsOffer());
        record.setFormerPeople(notice.details().formerPeople());
        notice.details().countsAsNoShow().ifPresent(record::setCountsAsNoShow);
        notice.details().guest().map(PartyCodec::encode).ifPresent(record::setGuest);
        return record.build();
    }

    private static LoanNewsRecord encode(LoanUpdate update) {
        var record = LoanNewsRecord.newBuilder().setStep(update.step().name()).setPlace(update.place());
        update.application().map(AllocationCodec::encode).ifPresent(record::setApplication);
        update.loan().map(LoanCodec::encode).ifPresent(record::setLoan);
        return record.build();
    }

    private static LoanUpdate decode(LoanNewsRecord update) {
        return new LoanUpdate(
                parseEnum(LoanUpdate.Step.class, update.getStep()),
                update.hasApplication()
                        ? Optional.of(AllocationCodec.decode(update.getApplication()))
                        : Optional.empty(),
                update.hasLoan() ? Optional.of(LoanCodec.decode(update.getLoan())) : Optional.empty(),
                update.getPlace());
    }

    private static PersonalNotice decode(NoticeRecord notice) {
        return new PersonalNotice(
                decode(notice.getId()),
                new UserId(notice.getUserId()),
                parseEnum(PersonalNotice.Kind.class, notice.getKind()),
                Micros.toInstant(notice.getTime()),
                notice.hasReservation()
                        ? Optional.of(ReservationCodec.decode(notice.getReservation()))
                        : Optional.empty(),
                notice.getSeatId() == 0 ? Optional.empty() : Optional.of(new SeatId(notice.getSeatId())),
                ValueCodec.optionalInstant(notice.hasUntil(), notice.getUntil()),
                ValueCodec.optionalInstant(notice.hasSince(), notice.getSince()),
                notice.getReason(),
                notice.hasWanted() ? Optional.of(ValueCodec.decode(notice.getWanted())) : Optional.empty(),
                notice.hasLoan() ? Optional.of(decode(notice.getLoan())) : Optional.empty(),
                notice.getBranch(),
                Optional.of(notice.getReplacesId()).filter(id -> id != 0).map(ReservationId::new),
                new NoticeDetails(
                        notice.getAcceptsOffer(),
                        notice.hasCountsAsNoShow() ? Optional.of(notice.getCountsAsNoShow()) : Optional.empty(),
                        notice.hasGuest() ? Optional.of(PartyCodec.decode(notice.getGuest())) : Optional.empty(),
                        notice.getFormerPeople(),
                        false));
    }

    private static <E extends Enum<E>> E parseEnum(Class<E> type, String name) {
        try {
            return Enum.valueOf(type, name);
        } catch (IllegalArgumentException e) {
            throw new CorruptDataException("a message has the unknown value " + name, e);
        }
    }

    private static NoticePosition encode(NoticeId id) {
        return NoticePosition.newBuilder()
                .setIndex(id.index())
                .setNumber(id.number())
                .build();
    }

    private static NoticeId decode(NoticePosition id) {
        return new NoticeId(id.getIndex(), id.getNumber());
    }

    public static MessageProgressRecord encode(MessageProgress progress) {
        return MessageProgressRecord.newBuilder()
                .setReadTo(encode(progress.lastProcessed()))
                .setRemindedTo(Micros.of(progress.remindedUntil()))
                .setSent(progress.sent())
                .setDropped(progress.dropped())
                .build();
    }

    public static MessageProgress decode(MessageProgressRecord progress) {
        return new MessageProgress(
                decode(progress.getReadTo()),
                Micros.toInstant(progress.getRemindedTo()),
                progress.getSent(),
                progress.getDropped());
    }

    static QueueMessages encode(MessagingCommand.QueueMessages command) {
        var target = QueueMessages.newBuilder();
        command.progress().map(MessageCodec::encode).ifPresent(target::setProgress);
        command.after().map(MessageCodec::encode).ifPresent(target::setAfter);
        command.messages().forEach(message -> target.addMessages(encode(message)));
        command.affected().forEach(part -> target.addAffected(encode(part)));
        return target.build();
    }

    static LibraryCommand decode(QueueMessages command) {
        return new MessagingCommand.QueueMessages(
                command.hasAfter() ? Optional.of(decode(command.getAfter())) : Optional.empty(),
                command.hasProgress() ? Optional.of(decode(command.getProgress())) : Optional.empty(),
                command.getMessagesList().stream().map(MessageCodec::decode).toList(),
                command.getAffectedList().stream().map(MessageCodec::decode).toList());
    }

    private static AffectedPeople encode(Announcement.Part part) {
        return AffectedPeople.newBuilder()
                .setIndex(part.index())
                .setTime(Micros.of(part.time()))
                .setReason(part.reason())
                .addAllUserIds(part.people().stream().map(UserId::value).toList())
                .build();
    }

    private static Announcement.Part decode(AffectedPeople part) {
        return new Announcement.Part(
                part.getIndex(),
                Micros.toInstant(part.getTime()),
                part.getReason(),
                part.getUserIdsList().stream().map(UserId::new).toList());
    }

    public static AnnouncementRecord encode(Announcement announcement) {
        return AnnouncementRecord.newBuilder()
                .setNumber(announcement.number())
                .setFirstIndex(announcement.firstIndex())
                .setLastIndex(announcement.lastIndex())
                .setTime(Micros.of(announcement.time()))
                .setReason(announcement.reason())
                .setPeople(ByteString.copyFrom(announcement.people().toByteArray()))
                .setTold(ByteString.copyFrom(announcement.told().toByteArray()))
                .build();
    }

    public static Announcement decode(AnnouncementRecord record) {
        return new Announcement(
                record.getNumber(),
                record.getFirstIndex(),
                record.getLastIndex(),
                Micros.toInstant(record.getTime()),
                record.getReason(),
                UserSet.of(record.getPeople().toByteArray()),
                UserSet.of(record.getTold().toByteArray()));
    }

    public static EmailedEntryRecord encode(EmailedEntry entry) {
        return EmailedEntryRecord.newBuilder()
                .setUserId(entry.key().user().value())
                .setStayId(entry.key().stay().value())
                .setKeptUntil(Micros.of(entry.keptUntil()))
                .build();
    }

    public static EmailedEntry decode(EmailedEntryRecord record) {
        return new EmailedEntry(
                new EmailedEntry.Key(new UserId(record.getUserId()), new ReservationId(record.getStayId())),
                Micros.toInstant(record.getKeptUntil()));
    }

    public static WebhookRecords encode(List<Webhook> webhooks) {
        return WebhookRecords.newBuilder()
                .addAllWebhooks(webhooks.stream().map(MessageCodec::encode).toList())
                .build();
    }

    public static List<Webhook> decode(WebhookRecords webhooks) {
        return webhooks.getWebhooksList().stream().map(MessageCodec::decode).toList();
    }

    static WebhookRecord encode(Webhook webhook) {
        return WebhookRecord.newBuilder()
                .setName(webhook.name())
                .setUrl(webhook.url())
                .setSecret(webhook.secret())
                .setCreated(Micros.of(webhook.created()))
                .setProblem(webhook.problem())
                .setOwnActions(webhook.ownActions())
                .setToken(webhook.token())
                .addAllExtraKinds(webhook.extraKinds().stream().map(Enum::name).toList())
                .build();
    }

    static Webhook decode(WebhookRecord webhook) {
        return new Webhook(
                webhook.getName(),
                webhook.getUrl(),
                webhook.getSecret(),
                Micros.toInstant(webhook.getCreated()),
                webhook.getProblem(),
                webhook.getExtraKindsList().stream()
                        .map(name -> parseEnum(PersonalNotice.Kind.class, name))
                        .toList(),
                webhook.getOwnActions(),
                webhook.getToken());
    }

    static SettleMessages encode(MessagingCommand.SettleMessages command) {
        var target = SettleMessages.newBuilder().addAllSent(command.sent()).addAllDropped(command.dropped());
        command.postponed()
                .forEach(each -> target.addPostponed(PostponedMessage.newBuilder()
                        .setId(each.id())
                        .setUntil(Micros.of(each.until()))
                        .setProblem(each.problem())));
        return target.build();
    }

    static LibraryCommand decode(SettleMessages command) {
        return new MessagingCommand.SettleMessages(
                command.getSentList(),
                command.getDroppedList(),
                command.getPostponedList().stream()
                        .map(each -> new MessagingCommand.Postponed(
                                each.getId(), Micros.toInstant(each.getUntil()), each.getProblem()))
                        .toList());
    }
}
