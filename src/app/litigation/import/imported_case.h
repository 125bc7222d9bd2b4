/* What a row of a sheet of cases says. A case that is already there is read into the same struct
 * (stored_case.h). Values are written as in records, so days compare as texts. "" is unknown. */
#pragma once
#include "app/litigation/import/case_column.h"
#include "app/litigation/import/import_sheet.h"
#include "app/litigation/suit/ledger_securities.h"
#include "app/litigation/suit/loan_obligations.h"
#include "base/date.h"

/* A case has one value for each column. COL_NUMBERS has the first instance's number, and
 * COL_ENFORCEMENT_NUMBERS the newest one. The columns that hold lists have their first. */
enum { CASE_APPEAL_NUMBER = CASE_COLUMNS, CASE_VALUES };
/* A pool aligns what it holds to eight bytes. */
__extension__ typedef unsigned __int128 case_value_set __attribute__((aligned(8)));
#define CASE_VALUE(value)             ((case_value_set)1 << (value))
#define CASE_VALUE_RANGE(first, last) (2 * CASE_VALUE(last) - CASE_VALUE(first))
#define CASE_HEARING_VALUES           CASE_VALUE_RANGE(COL_HEARING, COL_HEARING_HOUR)
/* The sums that reports add up (suit_totals.h). */
#define CASE_TOTALS                                                                                \
    (CASE_VALUE_RANGE(COL_CLAIMED, COL_RECOVERED) | CASE_VALUE(COL_RECOVERED_IN_YEAR))
#define CASE_VALUE_EACH(value, set)                                                                \
    for (size_t value = 0; (value) < CASE_VALUES; (value)++)                                       \
        if ((set) & CASE_VALUE(value))
#define CASE_BALANCE_VALUES  CASE_VALUE_RANGE(COL_BALANCE_DAY, COL_DELAY)
#define CASE_SECURITY_VALUES CASE_VALUE_RANGE(COL_GUARANTEE_MAX, COL_SECURITY_FIXED)

/* The results of an enforcement that do not end it. */
#define END_RUNNING "执行中"
#define END_AGREED  "执行和解"

enum party_field {
    PARTY_NAME,
    PARTY_NUMBER,
    PARTY_ADDRESS,
    PARTY_GUARANTEE,
    PARTY_PHONE,
    PARTY_LIMIT,
    PARTY_FIELDS
};
struct imported_party {
    const char              *of[PARTY_FIELDS]; /* the guarantee is "joint" or "general" */
    enum obligation_ground   ground;           /* of his roles, the one that asks most of him */
    bool                     is_pledgor;       /* of a provider: the columns of pledges name him */
    const char              *key;              /* by which the loan's events name the party */
    size_t                   place;            /* among those of his ground, from 1 */
    /* The row that names him, or that gives his number. It is NULL for a stored party. */
    const struct import_row *row;
    bool                     is_in_party_columns; /* of that row: COL_PARTY and those after it */
    /* The comparison with a stored case sets these two. */
    const char              *ledger_key;  /* by which the stored ledger knows him, or NULL */
    bool                     is_withheld; /* he is new, and may not be added */
};
struct imported_security {
    size_t      column; /* COL_MORTGAGED or COL_PLEDGED */
    const char *object, *terms[SECURITY_TERMS];
    struct {
        size_t *all; /* indexes of the case's parties */
        size_t  n;
    } owners;
};
/* In the order of the columns from COL_ASSETS on. */
enum freeze_field {
    FREEZE_ASSET,
    FREEZE_KIND,
    FREEZE_ON,
    FREEZE_UNTIL,
    FREEZE_OWNER,
    FREEZE_RANK,
    FREEZE_FIELDS
};
struct imported_freeze {
    const char *of[FREEZE_FIELDS];
    const char *replaced_record;      /* of the entry that this one corrects, or "" */
    const char *thing_id, *freeze_id; /* "" until freeze_pairing.h has set them */
    size_t      place;                /* from 1 */
};
struct imported_fault {
    size_t                   column; /* or IMPORT_WHOLE_ROW */
    const char              *cause;
    const struct import_row *row; /* NULL: the case's own */
};
/* clang-format off */
struct imported_case {
    struct memory_pool *pool; /* has its texts and lists, unless they are the row's */
    struct date         today;
    const char         *values[CASE_VALUES];
    const char         *arbitration; /* what the row says of an arbitral award, or "" */
    struct { struct imported_party *all; size_t n; }  parties;
    struct { struct imported_security *all; size_t n; } securities;
    struct { struct imported_freeze *all; size_t n; } freezes;
    struct { const char **all; size_t n; }            numbers; /* all that the row gives */
    struct { struct imported_fault *all; size_t n; }  faults;
    case_value_set      wrong; /* the columns that have a fault, here or from the reader */
    case_value_set      unused; /* the columns whose cells can only be kept as memos */
    const struct import_row *row_in_hand; /* the row that faults are now noted for, or NULL */
    bool                has_party_rows; /* so a party's place says nothing about who he is */
};
/* clang-format on */

struct imported_case imported_case_empty(struct memory_pool *pool, struct date today);
/* Adds the row's values to an empty case, with faults for ambiguous lists and numbers. A number
 * that `in_force` has keeps its spelling, however odd. `in_force` may be NULL. */
void                 imported_case_decode(struct imported_case *c, const struct import_row *row,
                                          const struct imported_case *in_force);
/* Adds the parties, the securities and the freezes of a further row of the contract. */
void                 imported_case_add_row(struct imported_case *c, const struct import_row *row);
/* Notes the first fault of a column. */
__attribute__((format(printf, 3, 4))) void imported_case_fault(struct imported_case *c,
                                                               size_t column, const char *format,
                                                               ...);
/* Notes a fault unless the column `detail` is empty, or has one value for each item of `list`. */
void imported_case_require_one_each(struct imported_case *c, const struct import_row *row,
                                    size_t list, size_t detail);

static inline bool imported_case_has(const struct imported_case *c, size_t value)
{
    return c->values[value][0] != 0;
}
bool        imported_case_is_above_zero(const struct imported_case *c, size_t value);
bool        imported_case_is_settlement(const struct imported_case *c);
/* A judgment bears delay interest by law. A settlement may have put its own penalty in its place.
 */
bool        imported_case_lacks_rule_of_delay(const struct imported_case *c);
/* Whether it was withdrawn or dismissed. COL_PAPER then has the event, and COL_DECIDED its day. */
bool        imported_case_is_dropped(const struct imported_case *c);
bool        imported_case_is_enforced(const struct imported_case *c);
bool        imported_case_has_ended_enforcement(const struct imported_case *c);
bool        imported_case_is_final(const struct imported_case *c);
bool        imported_case_is_decided(const struct imported_case *c);
bool        imported_case_is_firm(const struct imported_party *p, struct date today);
/* The day of the earliest dated step, or else the balance's. */
const char *imported_case_first_day(const struct imported_case *c);
/* These return the column of the party's role, and the one in which his row has the field. */
size_t      imported_case_party_column(const struct imported_party *p, enum party_field field);
size_t      imported_case_party_cell(const struct imported_party *p, enum party_field field);
/* The template's heading of a value. */
const char *imported_case_label(size_t value);
/* Returns a value as people write it, such as 终本. It is NULL if the column has no word for it. */
const char *imported_case_word(struct memory_pool *pool, size_t value, const char *stored);
