/* Parses the JSON events that the test command `guzheng calc people` takes, and writes their
 * results. A missing or malformed field sets the reader's error flag and yields zero, so a caller
 * reads all fields first and checks for errors once. */
#pragma once
#include <jansson.h>

#include "base/arena.h"
#include "base/money.h"
#include "compliance/state_machine_common.h"

struct event_field_reader {
    const json_t *object;
    /* Memory for parsed lists. Parsed texts point into the JSON object instead. */
    struct arena *arena;
    size_t        fields_read;
    bool          has_error;
};
/* Returns false if a field was invalid, or if the object has a field that was never read. */
bool event_fields_all_valid(const struct event_field_reader *r);

bool          event_has_field(const struct event_field_reader *r, const char *name);
const json_t *event_field_take_json_value(struct event_field_reader *r, const char *name);
/* Reads a text of 1 to 500 characters. */
struct bytes  event_field_take_text(struct event_field_reader *r, const char *name);
struct date   event_field_take_date(struct event_field_reader *r, const char *name);
/* Reads a time, whose UTC offset must be +08:00. */
struct time   event_field_take_time(struct event_field_reader *r, const char *name);
struct money  event_field_take_money(struct event_field_reader *r, const char *name);
int64_t       event_field_take_nonnegative_integer(struct event_field_reader *r, const char *name);
bool          event_field_take_flag(struct event_field_reader *r, const char *name);
/* Reads a JSON array into *list, and returns arena space for item_size bytes per element. */
void        *event_field_take_list(struct event_field_reader *r, const char *name, size_t item_size,
                                   const json_t **list);
/* These functions validate a JSON value. event_field_as_choice_index returns its index in a
 * NULL-terminated list of choices. event_field_as_id_number returns it as an identity number or
 * credit code. */
unsigned     event_field_as_choice_index(struct event_field_reader *r, const json_t *value,
                                         const char *const *choices);
struct bytes event_field_as_id_number(struct event_field_reader *r, const json_t *value);
/* Validates a JSON value as a login name and returns that name. */
struct bytes event_field_as_login_name(struct event_field_reader *r, const json_t *value);

/* Reads the fields that every event has, and returns the event's index in event_rules. */
unsigned event_field_take_type_and_actor(struct event_field_reader             *r,
                                         const struct state_machine_event_rule *event_rules,
                                         struct event_actor                    *actor);

/* These functions convert a state machine's refusal of an event, or the event's effects, to JSON.
 * Each returns a new reference, or NULL if memory runs out. */
json_t *event_refusal_to_json(enum event_refusal refusal);
json_t *event_effects_to_json(const char *const *codes, const unsigned *effects, size_t n);

/* Runs one test vector for one-time codes (TOTP). GZ_MALFORMED: a field of the line is invalid. */
enum gz_err totp_test_vector_run(const json_t *test_vector, json_t **out);
/* Each function below runs the events of one test vector through a state machine, and appends each
 * event's result to `step_results`. GZ_MALFORMED: a top-level JSON field is invalid. */
enum gz_err account_test_vector_run(const json_t *test_vector, struct arena *arena,
                                    json_t *step_results);
enum gz_err party_sign_in_test_vector_run(const json_t *test_vector, struct arena *arena,
                                          json_t *step_results);
enum gz_err consent_test_vector_run(const json_t *test_vector, struct arena *arena,
                                    json_t *step_results);
enum gz_err defendant_test_vector_run(const json_t *test_vector, struct arena *arena,
                                      json_t *step_results);
enum gz_err settlement_test_vector_run(const json_t *test_vector, struct arena *arena,
                                       json_t *step_results);
