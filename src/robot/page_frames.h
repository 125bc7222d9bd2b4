/* Questions to a window in which pages of several addresses stand, as the systems of a portal do
 * (web/robot/frames.js). A frame is looked and clicked in if the account names its address, or if
 * it is large and still at the address that the system's page gave it. Text and files go only to
 * addresses of the account. Errors are those of webdriver_call. */
#pragma once
#include "robot/webdriver.h"

enum { PAGE_FRAMES_MAX = 8 /* that are asked in one window */ };

/* Begins as {0}. */
struct page_frames {
    json_t *origins; /* of the account */
    json_t
        *places; /* [{"id","path","origin","parent"}]: the top one first, each behind its parent */
    size_t  at;  /* the one that has answered last */
    json_t *withheld; /* origin of a frame that the last question was kept from; NULL: none */
    bool    has_gap;  /* a large frame is none of the places: its page may have failed to come */
};
void page_frames_fini(struct page_frames *f);

/* Finds the places anew; the one that has answered last stays so. window: the handle of the one in
 * front. */
enum gz_err page_frames_find(struct page_frames *f, struct webdriver *w, const char *window);
/* The top one is alone, as far as anybody knows. */
void        page_frames_forget(struct page_frames *f);
size_t      page_frames_count(const struct page_frames *f); /* 0 after page_frames_forget */
/* For page_world_call. */
const char *page_frames_id(const struct page_frames *f, size_t place);
/* Each address of the account is one of this machine, visited yet or not, and so is each frame
 * that is worked in. */
bool        page_frames_are_local(const struct page_frames *f);

/* The question continues the one before, in its frame: the places must not be found anew. */
bool page_frames_goes_on(const struct page_frames *f, const char *act, const json_t *options);
/* robot.run in the frames, then around them, until one has what is asked for. What only tells
 * how things stand is gathered from all. It does not wait. */
enum gz_err page_frames_ask(struct page_frames *f, struct webdriver *w, const char *act,
                            const json_t *options, json_t **answer);
/* Turns a point or a box of the last answer into one of the window. GZ_MISSING: it is covered. */
enum gz_err page_frames_lift(const struct page_frames *f, struct webdriver *w, json_t **point);
