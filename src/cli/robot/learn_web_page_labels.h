/* guzheng robot learn: when a page uses an unknown label, the user picks the right one from a
 * numbered list, and it is added to the dictionary file at once. */
#pragma once
#include "robot/flow_runner.h"

struct page_label_teaching_session {
    /* The robot's label dictionary, owned by the caller; updated along with its file. */
    struct label_dictionary *dictionary;
    /* The answers that the user has declined and that are not offered again, as JSON: {term asked
     * about: {answer: true}}. */
    json_t                  *declined;
    unsigned                 labels_added;
};
/* Frees the session. Use with DEFER. */
void        page_label_teaching_session_fini(struct page_label_teaching_session *l);
/* Asks the user which label on a web page corresponds to which name in the robot's label
 * dictionary. The robot script calls this (as flow_teacher.choose) when its step at `line` finds no
 * match. `ctx` is a struct page_label_teaching_session. */
enum gz_err ask_user_to_identify_page_label(void *ctx, unsigned line, const json_t *question,
                                            enum flow_label_prompt_result *out);
/* Prints how many labels the user has added to the robot's dictionary. */
void        print_number_of_labels_added(const struct page_label_teaching_session *l);
