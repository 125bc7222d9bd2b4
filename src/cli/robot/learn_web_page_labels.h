/* guzheng robot learn: teaches a robot what a website calls each field. When the robot cannot match
 * a label, the user picks the right one from a list, and it is saved in the file of known
 * labels. */
#pragma once
#include "robot/flow_runner.h"

struct page_label_teaching_session {
    /* The table that maps labels on websites to the robot's field names. The caller owns it. */
    struct label_dictionary *dictionary;
    /* The suggested matches that the user has rejected, so that they are not offered again. The
     * JSON is {term: {rejected match: true}}. */
    json_t                  *declined;
    unsigned                 labels_added;
};
/* Frees the session. Use with DEFER. */
void        page_label_teaching_session_fini(struct page_label_teaching_session *l);
/* Asks the user which label on a web page belongs to which of the robot's field names. It is called
 * when the step at `line` of the robot's script finds no match. `ctx` is a struct
 * page_label_teaching_session. */
enum gz_err ask_user_to_identify_page_label(void *ctx, unsigned line, const json_t *question,
                                            enum flow_label_prompt_result *out);
/* Prints how many website labels the user has taught the robot. */
void        print_number_of_labels_added(const struct page_label_teaching_session *l);
