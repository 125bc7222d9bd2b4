/* What the records of a voucher say after their corrections, and in which order. */
#pragma once
#include "base/money.h"
#include "document/voucher.h"

struct voucher_text {
    struct bytes                 text;     /* empty: it is not there */
    struct bytes                 original; /* what the record itself says, where corrected */
    const struct voucher_record *by;       /* the correction; NULL: none */
};
/* The value of a field: that of the correction that was recorded last, also where the record had
 * none. This is the one place that applies corrections. r NULL: nothing. */
struct voucher_text voucher_value(const struct voucher *v, const struct voucher_record *r,
                                  const char *name);
/* Whether a record takes this field from its twin, if it lacks the field itself. */
bool                voucher_takes_from_twin(struct bytes name);
/* What the record itself says in the field of this name or label. */
struct bytes        voucher_recorded(const struct voucher_record *r, struct bytes name_or_label);
struct bytes        voucher_label(const struct voucher *v, const struct voucher_record *r,
                                  const char *name);
/* Returns the record that `correction` corrects or replaces, or NULL. */
const struct voucher_record *voucher_corrected_record(const struct voucher        *v,
                                                      const struct voucher_record *correction);
/* For whoever has read the records: one whose note's number was corrected goes to that note.
 * It also sets `uncorrected_after`. */
void                         voucher_join_notes(struct voucher_record *records, size_t n);
/* Does a later record of the same kind, or its twin, stand in its place? A correction of one value
 * replaces none. */
bool voucher_is_replaced(const struct voucher *v, const struct voucher_record *r);
/* The newest record of the kind that no other of its kind replaces; note 0: of any. NULL: none. */
const struct voucher_record *voucher_find(const struct voucher *v, const char *kind, uint64_t note);
/* Those of a kind and note (0: any) that none replaces, by the field `by`, then in the order of
 * intake. rows has room for v->records_n. */
size_t voucher_list(const struct voucher *v, const char *kind, uint64_t note, const char *by,
                    const struct voucher_record **rows);
/* Which of these rows was handed in last? One that replaces another has the place of that. */
const struct voucher_record *voucher_newest(const struct voucher               *v,
                                            const struct voucher_record *const *rows, size_t n);
/* GZ_MALFORMED: what stands there (masked, or corrected by hand) is no amount. An absent one is
 * zero. */
enum gz_err                  voucher_amount(const struct voucher *v, const struct voucher_record *r,
                                            const char *name, struct money *out);
/* The field that replaces a time of which only the day is known: occurred_on for occurred_at, and
 * delivered_on for delivered_at. NULL for any other field. */
const char                  *voucher_day_field(struct bytes time_field);
/* Do the two names mean one field? All functions here treat a time and its voucher_day_field as one
 * field, whose text is a time or a day. */
bool                         voucher_is_same_field(struct bytes a, struct bytes b);
