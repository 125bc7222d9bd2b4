/* The one-time codes of staff. The database holds only a random seed for each person. The secret is
 * a keyed hash of that seed, so it survives a change of the master key, and a copy of the database
 * does not reveal it. */
#pragma once
#include "app/people/assurance.h"
#include "document/qr.h"
#include "host/totp.h"
#include "store/db/db_pool.h"
#include "store/people/staff.h"
#include "vault/vault.h"

/* A process or command calls this once, before it has listeners. The vault is borrowed. */
void        people_configure(bool are_named, const struct vault *identity);
/* A process notices in this borrowed pool that named mode begins while it runs. */
void        people_follow(struct db_pool *pool);
/* Every entry point calls this before it admits somebody. It reads the database until named mode
 * has begun, and keeps what it knew if the database cannot be read. */
void        people_refresh(void);
/* True if at least some people sign in with a code. */
bool        people_use_codes(void);
/* Stores for good that named mode has begun, in a transaction of its own. */
enum gz_err people_begin_named(struct db *db, struct time now);

/* Some authenticators overwrite an entry of the same name, so the entry names the installation. */
struct installation {
    const char *organisation;
    bool        is_court, is_for_tests;
};
/* Call it before the first enrolment. */
void second_factor_name_issuer(const struct installation *here);

struct enrolment {
    char      secret[TOTP_TEXT_SIZE];
    struct qr qr; /* of the otpauth address */
};
/* Both change *s, which the caller stores. The first gives the person a new secret. */
enum gz_err       second_factor_enrol(struct staff *s, struct enrolment *out);
enum totp_verdict second_factor_check(struct staff *s, struct bytes typed, struct time now);

bool        staff_is_locked(const struct staff *s, struct time now);
/* True if this person signs in with a code, in either mode. */
bool        staff_has_second_factor(const struct staff *s);
/* True if this person's actions also need codes and training. */
bool        staff_is_named(const struct staff *s);
/* Counts a right or wrong attempt and stores *s, in the caller's transaction. It does nothing for
 * an account that is locked or not in use. */
enum gz_err staff_count_attempt(struct db *db, struct staff *s, bool is_right, struct time now);
/* Fills everything that does not come from the session. */
enum gz_err assurance_read(struct db *db, const struct account *who, struct assurance *out);
