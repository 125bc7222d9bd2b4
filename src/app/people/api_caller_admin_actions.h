/* The actions by which staff manage API callers, the external systems that may send signed
 * requests. A caller's permissions and keys take effect only after a second person approves them.
 * Suspending a caller or revoking a key needs no approval. */
#pragma once
#include "app/people/api_caller_form.h"
#include "base/time.h"
#include "store/people/user_account.h"

struct api_caller_change;
struct api_caller_action {
    const char *key, *name, *description;
    enum act    permission;
    bool (*is_possible)(const struct caller *c);
    /* Adds the action's fields to the form. NULL: the action has no fields. */
    void (*add_fields)(struct form *f, const struct caller *c);
    enum gz_err (*apply)(struct api_caller_change *x);
};
/* All actions on API callers. The array ends with {0}. */
extern const struct api_caller_action caller_actions[];
/* Returns the action with this key, or NULL if there is none. */
const struct api_caller_action       *api_caller_action_find(struct bytes action_key);
/* The initial value of an API caller that is not registered yet, with the default quota. */
extern const struct caller            caller_unregistered;

struct api_caller_action_request {
    const struct account *user;
    struct time           now;
    struct bytes          caller_name; /* The API caller's name; empty for a registration. */
    const json_t         *body; /* JSON with the action's key in "act", and the form's answers. */
};
/* Performs one action on an API caller, in its own transaction. GZ_MALFORMED, GZ_MISSING,
 * GZ_CONFLICT and GZ_DENIED come with a message in *why. */
enum gz_err api_caller_action_run(struct db *db, const struct api_caller_action_request *o,
                                  struct buf *why);
