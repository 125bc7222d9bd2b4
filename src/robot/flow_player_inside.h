/* Shared by flow_player.c and the files of its acts alone. */
#pragma once
#include "robot/flow_player.h"

struct player {
    const struct flow_play *play;
    struct flow_result     *out;
    json_t                 *vars;
    json_t                 *names;          /* texts about people, to be covered in pictures */
    json_t                 *said_before;    /* by dialogues, in the step before */
    json_t                 *last_click;     /* options of it; NULL: none that may be repeated */
    bool                    has_begun_once; /* from here on no click is repeated */
    unsigned                failed_line;    /* at which something was missing before */
    bool                    is_signing_in; /* a field for a password is no sign of a lost session */
    bool                    is_closed;     /* the site says so itself, for hours perhaps */
    json_t                 *sought;        /* flow_sought.h; NULL: nothing in particular */
    bool                    is_seeking;    /* this very act asks for it */
    json_t                 *hints;   /* what the page said of passwords while one was typed into it;
                                        NULL: none was typed, or the system has let us in since */
    json_t                 *refusal; /* what it has said of the password since; NULL: nothing */
    unsigned                sign_ins; /* after which nothing could be read */
    json_t                 *draft;    /* flow_draft.h; the run owns it */
    struct bytes            drafted;  /* the variable whose values go into the draft */
    unsigned draft_pages_due;         /* on so many pages a new draft's number is looked for */
};
enum { FLOW_WAIT_MS = 15000 };

/* Carries out one act; *answer as flow_run_step wants it. GZ_DENIED: nobody is signed in any more;
 * GZ_CONFLICT: the site says what is wrong, and trying again does not help. */
enum gz_err player_act(struct player *p, const struct flow_act *a, json_t **answer,
                       struct buf *why);
/* As browser_ask, and finds out early that nobody is signed in or that the page has failed. */
enum gz_err player_ask(struct player *p, const char *act, const json_t *options, unsigned wait_ms,
                       json_t **answer, struct buf *why);
/* The options, and the system that they are for: a page of another one gets none of it. */
json_t     *player_at_home(const struct player *p, const json_t *options);
/* A covered picture to the host. *number: 0 where nobody wants one. */
enum gz_err player_picture(struct player *p, const char *what, int64_t *number);
/* A form was filled. hints: what its page says of passwords; NULL: it had none. */
void        player_note_password(struct player *p, json_t *hints);
/* Something was read, so the system has taken the password. */
void        player_note_inside(struct player *p);
/* What comes next must not be clicked twice. */
void        player_forget_click(struct player *p);
/* GZ_BUSY: the host said no meanwhile. */
enum gz_err player_pause(const struct player *p, unsigned seconds);
unsigned    player_wait_ms(const struct flow_act *a);
/* {"name","words","value","type"} */
json_t     *player_field(const struct player *p, const char *name, const json_t *value);
