/* Puts a drafted suit at court when staff enter that they have handed it in, and takes it off again
 * when they take the entry back. The version that was handed in becomes the suit's current one, so
 * that everything works from it. A later draft is kept, and returns if the entry is taken back.
 *
 * The functions that write require a transaction and the key lock (key_gate.h). */
#pragma once
#include "app/bank.h"
#include "litigation/loan_event_kinds.h"
#include "store/db/statement.h"
#include "store/litigation/suit_version_table.h"
#include "store/people/user_account.h"

#define HAND_IN_AUDIT_ACTION "suit_handed_in"
/* The reason of the legal hold that a suit puts on its loan, on every route. */
#define HOLD_REASON_OF_SUIT "诉讼 %s 已向法院提交"

/* Whether an entry of this kind says that staff have handed in a suit's documents. */
bool hand_in_is_told_by(enum loan_event_kind kind);

struct hand_in {
    const struct bank    *bank;
    struct db            *db;
    const struct account *by;
    const char           *suit, *record; /* the suit's reference, and the entry's evidence number */
    bool                  is_supplement;
    struct date           on; /* when the court got the documents */
    int64_t               entered_ms;
    /* 0: the entry names none. The version is then inferred, or stays unknown. */
    uint64_t              version;
};
/* Does nothing if the suit was not drafted here, or has gone or is going to its court online.
 * GZ_CONFLICT: its complaint has been handed in already. */
enum gz_err hand_in_add(const struct hand_in *h);
/* Undoes hand_in_add. Does nothing if the entry has put no version at court. */
enum gz_err hand_in_take_back(struct db *db, const char *suit, const char *record, const char *who);
/* Says which version the suit's last hand-in had. `h` needs no `record`. */
enum gz_err hand_in_name_version(const struct hand_in *h);
/* Makes the handed-in version the suit's current one again, if it is known. */
enum gz_err hand_in_restore_version(struct db *db, const char *suit);

/* Whether the court can have got this version on that day: it was downloaded, and existed then. */
bool hand_in_may_name(const struct suit_version *v, struct date on);
