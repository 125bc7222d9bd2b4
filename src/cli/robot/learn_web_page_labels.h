/* guzheng robot learn: when a page uses an unknown label, the user picks the right one from a
 * numbered list, and it is added to the dictionary file at once. */
#pragma once
#include "robot/flow_runner.h"

struct label_learning_session {
    /* The robot's label dictionary, owned by the caller; updated along with its file. */
    struct label_dictionary *dictionary;
    /* The answers that the user has declined and that are not offered again, as JSON: {term asked
     * about: {answer: true}}. */
    json_t                  *declined;
    unsigned                 labels_added;
};
void        label_learning_fini(struct label_learning_session *l); /* Use with DEFER. */
/* Asks the user which label on a web page corresponds to which name in the robot's label
 * dictionary. The robot script calls this (as flow_teacher.choose) when its step at `line` finds no
 * match. `ctx` is a struct label_learning_session. */
enum gz_err label_learning_ask_user(void *ctx, unsigned line, const json_t *question,
                                    enum flow_label_prompt_result *out);
/* Prints how many labels the user has added to the robot's dictionary. */
void        label_learning_print_summary(const struct label_learning_session *l);
