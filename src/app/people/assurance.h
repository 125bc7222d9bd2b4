/* The security state of a signed-in user: whether the rules for real-name accounts (the setting
 * `people: named`) apply, the user's training, and the last one-time code. */
#pragma once
#include "app/individual_staff_login_setting.h"
#include "base/date.h"
#include "base/time.h"
#include "store/db/db.h"

struct user_security_state {
    /* Whether this is a real-name staff account, which requires valid training and one-time codes.
     * Only staff accounts under the setting `people: named` can be real-name accounts. False for
     * accounts created before the switch to that setting. */
    bool        has_real_name_account;
    /* The last day on which the user's mandatory training is valid. Year 0: no training is
     * recorded. */
    struct date trained_until;
    struct time last_totp_at;   /* When this session last gave a valid one-time code. 0: never. */
    bool        has_valid_totp; /* This request carried a valid one-time code. */
    /* The IDs of the user's account and session. `session` is 0 if the request was authenticated by
     * password. */
    int64_t     account, session;
};
/* Verifies a TOTP code and marks it as used, in its own transaction, and updates *a and the user's
 * session. GZ_DENIED with *why: the code is wrong or was used before, or the account is locked. */
enum gz_err user_security_use_totp_code(struct db *db, struct user_security_state *a,
                                        struct bytes code, struct time now, struct buf *why);
