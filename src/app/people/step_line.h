/* Reads the events of a line of `guzheng calc people`, and writes their answers. A reader takes the
 * members of one JSON object by name. A member that is missing or malformed marks the reader as
 * wrong and yields zero, so a caller reads everything first and asks once. */
#pragma once
#include <jansson.h>

#include "base/arena.h"
#include "base/money.h"
#include "compliance/step.h"

struct step_reader {
    const json_t *object;
    struct arena *arena; /* for lists; texts are borrowed from the object */
    size_t        taken_n;
    bool          is_wrong;
};
/* False if a member was wrong, or if the object has one that nobody has taken. */
bool step_reader_is_good(const struct step_reader *r);

bool          step_has(const struct step_reader *r, const char *name);
const json_t *step_take(struct step_reader *r, const char *name);
struct bytes  step_take_text(struct step_reader *r, const char *name); /* 1 to 500 characters */
struct date   step_take_date(struct step_reader *r, const char *name);
struct time   step_take_time(struct step_reader *r, const char *name); /* with +08:00 */
struct money  step_take_money(struct step_reader *r, const char *name);
int64_t       step_take_whole(struct step_reader *r, const char *name);
bool          step_take_flag(struct step_reader *r, const char *name);
/* Returns room for one item of this size for each entry of the list. */
void    *step_take_list(struct step_reader *r, const char *name, size_t size, const json_t **list);
/* These two check a value that the caller has taken: the index of a word in a list that ends with
 * NULL, and an identity number or a credit code. */
unsigned step_word(struct step_reader *r, const json_t *value, const char *const *words);
struct bytes step_number(struct step_reader *r, const json_t *value);
/* The same for an account's name. */
struct bytes step_account(struct step_reader *r, const json_t *value);

/* Takes the members that every event has, and returns the index of the event's row. */
unsigned step_take_head(struct step_reader *r, const struct step_row *rows, struct step_actor *by);

/* Each returns a new reference, or NULL without memory. */
json_t *step_refusal_json(enum step_refusal refusal);
json_t *step_effects_json(const char *const *codes, const unsigned *effects, size_t n);

/* GZ_MALFORMED: a member is wrong. */
enum gz_err totp_line_answer(const json_t *line, json_t **out);
/* Each machine appends the answer of every event of the line to steps. GZ_MALFORMED: the line's
 * other members are wrong. */
enum gz_err account_line_answer(const json_t *line, struct arena *arena, json_t *steps);
enum gz_err entry_line_answer(const json_t *line, struct arena *arena, json_t *steps);
enum gz_err consent_line_answer(const json_t *line, struct arena *arena, json_t *steps);
enum gz_err party_line_answer(const json_t *line, struct arena *arena, json_t *steps);
enum gz_err settlement_line_answer(const json_t *line, struct arena *arena, json_t *steps);
