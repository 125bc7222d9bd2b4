/* A motion while its kind works on it. The kind first asks: it refuses where the suit's course
 * allows no such motion, names its fields, and notes what it rests on. That alone gives the form,
 * and tells later whether a text still holds. Then it writes the text. Beside the members that
 * motion_kind.h names, a text has
 *
 *   day basis   when it was drafted, and what it rested on then
 *   papers      kept_paper.h, each with slot, name and needs_seal
 *   line        what its filing has beside the papers; an item of evidence has its `id` */
#pragma once
#include "app/litigation/judged/judged_debt.h"
#include "app/litigation/motion/kinds/court_file.h"
#include "app/form/form.h"
#include "base/money.h"
#include "app/litigation/deadline/deadline_rows.h"

/* The limits of a field of lines that may fill several pages. */
#define MOTION_PAGES .max = 10000, .lines_max = 100

struct motion_writing {
    const struct motion_suit *m;
    struct date               day; /* of the draft: today, or earlier where one is checked */
    struct court_file         file;
    const json_t             *answers; /* NULL: nobody has answered yet */
    json_t                   *form, *values, *basis, *text;
    json_t                   *payments; /* the repayments that count: [["2026-03-02", fen]] */
    json_t                   *found;    /* the kind's own, from asking to writing */
    struct judged_debt        debt;     /* likewise, of an enforcement */
    struct buf               *why;
    bool                      is_misanswered;
};
void motion_writing_fini(struct motion_writing *d); /* for DEFER */

struct motion_rules {
    const char *code, *title, *name; /* name: of the button */
    enum gz_err (*ask)(struct motion_writing *d);
    enum gz_err (*write)(struct motion_writing *d);
};
extern const struct motion_rules amendment_rules, evidence_rules, withdrawal_rules,
    preservation_rules, appeal_rules, enforcement_rules, settlement_rules, opinion_rules,
    reply_rules;

/* --- asking. Whatever is given as json_t * is taken over. ------------------------------------- */

/* The suit's latest event of these names (suit_progress.h). NULL: it has none. */
const struct loan_event *motion_last_event(const struct motion_writing *d, uint64_t kinds);
/* Has the court judged, settled or otherwise concluded it? */
bool                     motion_suit_is_decided(const struct motion_writing *d);
/* Is it before today? Not where it is NULL or empty. */
bool                     motion_day_is_past(const struct motion_writing *d, struct date day);
/* GZ_CONFLICT: it was returned, refused, withdrawn or dismissed. */
enum gz_err              motion_check_alive(struct motion_writing *d);
/* One more field of the form. Where there are answers, its value goes to d->values, and what is
 * wrong with it to *why. known, which may be NULL, counts where the answers lack the field. */
enum gz_err  motion_ask(struct motion_writing *d, const struct form_field *f, const char *known);
/* The draft becomes outdated when value changes. Drafts store `what` as a key, so it must never be
 * reworded; basis_label in motion_kind.c gives the words that people read. */
void         motion_rest_on(struct motion_writing *d, const char *what, json_t *value);
/* Fills d->payments, once; the second also rests on them. */
enum gz_err  motion_read_payments(struct motion_writing *d);
enum gz_err  motion_rest_on_payments(struct motion_writing *d);
void         motion_rest_on_plan(struct motion_writing *d); /* on its state, if there is one */
/* The sum of those from this day on. */
struct money motion_paid_since(const struct motion_writing *d, const char *day);

/* --- writing ---------------------------------------------------------------------------------- */

void motion_add_notice(struct motion_writing *d, json_t *sentence);
/* before may be NULL. */
void motion_add_figure(struct motion_writing *d, const char *name, json_t *before, json_t *after);
/* A member of its filing. */
void motion_set_line(struct motion_writing *d, const char *member, json_t *value);
/* It is called by its title. */
enum gz_err motion_add_paper(struct motion_writing *d, const char *slot, json_t *paper);
/* A form (kept_paper.h) with these facts, the parties and the day. *out: a new reference. */
enum gz_err motion_fill_form(const struct motion_writing *d, const char *form, json_t *facts,
                             json_t **out);
enum gz_err motion_add_letter(struct motion_writing *d, const char *slot, const char *form,
                              json_t *facts);

/* As people read them: "1,234.00元", and "2026年3月2日" of "2026-03-02". */
struct spoken {
    char text[48];
};
struct spoken spoken_yuan(struct money m);
struct spoken spoken_day(struct date d);
/* A row of last days (deadline_rows.h) in a sentence that begins so. A new reference. */
json_t       *motion_say_right(const char *front, const struct last_day *row);
/* The member of each object of the list, or with NULL each text, joined. A new reference. */
json_t       *motion_join(const json_t *list, const char *member, const char *between);
/* An answer as one clause of a sentence; "": there is none. A new reference. */
json_t       *motion_own_words(const struct motion_writing *d, const char *key);
/* The lines of an answer without the full stop at their ends, for a paper that sets its own. A new
 * array. */
json_t       *motion_clauses(const json_t *lines);
