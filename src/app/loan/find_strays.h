/* What does not find its loan: a record of a loan that has no contract, or one whose note's number
 * belongs to no drawdown. It stops being a stray when what it lacked has come, when its number is
 * corrected, or when somebody has made a note of it. Not inside the key gate. */
#pragma once
#include "app/bank.h"
#include "app/loan/loan_facts.h"
#include "store/evidence/stray.h"

/* Looks at the next records, but only where the oldest of them was received before until_ms.
 * *did: there were such. */
enum gz_err strays_find_next(const struct bank *bank, struct db *db, int64_t until_ms, bool *did);

/* *out: strays that were received before it are told, since the files of a night have come in
 * since. files_in_minute: of the day in Beijing, when they have. */
enum gz_err strays_told_until(struct db *db, int files_in_minute, struct time now, int64_t *out);

/* What senders and staff are told. None of it names a number. */
struct stray_words {
    const char *code, *says, *remedy;
};
const struct stray_words *stray_words_of(enum stray_reason reason);

/* The drawdown that a note's number belongs to: the one with the same number, else the only one
 * that is alike. GZ_MISSING: none; *out is then the likely one, or NULL. */
enum gz_err stray_find_drawdown(const struct loan_facts *f, struct bytes note_no,
                                const struct voucher_record **out);
