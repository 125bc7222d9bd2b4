/* Lists the steps of a suit by stage, from the court's docket and from the staff's manual entries.
 * Uses neither the clock nor the database. */
#pragma once
#include "api/litigation/progress/suit_progress_request_context.h"
#include "api/litigation/progress/deadline_actions.h"
#include "app/litigation/suit/suit_as_filed.h"
#include "store/litigation/hearing_goer.h"

/* The data from which a suit's steps and stages are built. Everything is borrowed, and the JSON
 * members may be NULL. */
struct suit_progress_inputs {
    struct deadline_action_context action_context;
    const char                    *reference;
    /* The suit as the court has it on file. NULL if no court has the suit. */
    const struct suit_as_filed    *court_record;
    struct docket                  docket; /* The suit's docket, as the court has reported it. */
    /* The display labels that the court's filing rules define. */
    const json_t                  *labels;
    /* Maps the SM3 hash of each downloaded court document to its number in the filing. */
    const json_t                  *document_numbers;
    /* The loaded data of the suit's next hearing; NULL if there is none. */
    const struct suit_progress_request *next_hearing;
    const struct hearing_goer *attendee; /* The hearing's attendee, even if the hearing is past. */
};

/* Encodes one docket entry as a step of the suit's progress (CourseStep in
 * data/api/pages/bank/course.json), as a new reference. */
json_t     *suit_progress_step_json(const struct suit_progress_inputs *s,
                                    const struct docket_entry         *entry);
/* Returns a new string that tells the entry from the suit's other steps. */
json_t     *suit_progress_step_key_json(const struct docket_entry *entry);
/* Both return the key of the stage under which a step is shown. Unknown codes give "filing". */
const char *suit_progress_stage_of(const struct suit_progress_inputs *s,
                                   const struct docket_entry         *entry);
const char *suit_progress_stage_of_code(const char *code);
/* Returns the ID of the party that a docket entry names, as the loan's history uses it, or "" if
 * the entry names none. The result is borrowed. */
const char *docket_entry_party_key(const struct suit_progress_inputs *s,
                                   const struct docket_entry         *entry);

/* Returns whether this type of court file holds data for the program rather than a document for
 * people to read. People read a PDF with the same content. */
bool court_file_is_machine_readable(const char *file_type);
