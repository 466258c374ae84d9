package dlsms.feature.settings;

import dlsms.core.model.value.MessageChannel;
import dlsms.wire.v1.Recipients;
import java.util.Set;

/** Converts the recipients of a staff action to their API message. */
public final class RecipientProtos {

    private RecipientProtos() {}

    /** @param channels the channels that this node sends through */
    public static Recipients toProto(dlsms.service.Recipients recipients, Set<MessageChannel> channels) {
        boolean sendsMail = channels.contains(MessageChannel.MAIL);
        int mailCount = sendsMail ? recipients.mailAndPush() + recipients.mailOnly() : 0;
        int pushOnlyCount = channels.contains(MessageChannel.PHONE)
                ? recipients.pushOnly() + (sendsMail ? 0 : recipients.mailAndPush())
                : 0;
        return Recipients.newBuilder()
                .setMailCount(mailCount)
                .setPushOnlyCount(pushOnlyCount)
                .setPageOnlyCount(recipients.total() - mailCount - pushOnlyCount)
                .setMailOff(!sendsMail)
                .build();
    }
}
