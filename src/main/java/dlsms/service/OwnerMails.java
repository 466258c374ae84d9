package dlsms.service;

import dlsms.core.seat.User;

/** Emails the owner of an account in the background, about a change that an intruder may have made. */
@FunctionalInterface
public interface OwnerMails {

    OwnerMails NONE = (owner, text) -> {};

    /** @param text the key of the text in the language files */
    void send(User owner, String text);
}
