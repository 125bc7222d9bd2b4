/* The RPA robots' accounts in external systems, the courts' permissions for robots to use their
 * websites, and the robots' heartbeats. */
#pragma once
#include "store/db/db.h"
#include "store/robot/robot_task.h"

enum { ROBOT_SYSTEM_MAX = 64, ROBOT_WRAPPED_MAX = 128, ROBOT_TEXT_MAX = 200 };

/* The associated data (AAD) for encrypting the key that protects the robots' credentials.
 * robot_key_get reads that encrypted key, and returns GZ_MISSING if there is none yet. */
#define ROBOT_KEY_ABOUT "robot.accounts"
enum gz_err robot_key_get(struct db *db, uint8_t wrapped[ROBOT_WRAPPED_MAX], size_t *n);
enum gz_err robot_key_put(struct db *db, struct bytes wrapped);

struct robot_account {
    int64_t    id;
    char       system[ROBOT_SYSTEM_MAX + 1], name[ROBOT_NAME_MAX + 1];
    /* The robot that is signed in with this account, or "". */
    char       reserved_by_robot[ROBOT_NAME_MAX + 1];
    int64_t    reserved_until_ms; /* When the robot's reservation of the account expires. */
    /* When the external system rejected this account's login. 0 if the login works. */
    int64_t    login_refused_ms;
    struct buf encrypted_credentials;
};
void        robot_account_fini(struct robot_account *a); /* Use with DEFER. */
/* Adds the account, or replaces the one with the same system and name. */
enum gz_err robot_account_put(struct db *db, const struct robot_account *a);
enum gz_err robot_account_remove(struct db *db, struct bytes system, struct bytes name);
/* A robot's request to reserve a login account of an external system. An empty name accepts any
 * working account, preferably one that the robot already holds. The request fails with GZ_MISSING
 * if none is available. */
struct robot_account_reservation_request {
    struct bytes system, name, robot;
    int64_t      reserve_until_ms;
};
enum gz_err robot_account_reserve_available(struct db                                      *db,
                                            const struct robot_account_reservation_request *query,
                                            int64_t now_ms, struct robot_account *out);
/* Extends the reservation of an account, by whichever robot holds it, to until_ms. */
enum gz_err robot_account_extend_reservation(struct db *db, struct bytes system, struct bytes name,
                                             int64_t until_ms);
/* Records that the external system rejected this account's login. A refused_ms of 0 allows it to be
 * tried again. */
enum gz_err robot_account_mark_login_refused(struct db *db, struct bytes system, struct bytes name,
                                             int64_t refused_ms);
/* Counts the robots' accounts in an external system, and those whose login works. A non-empty name
 * counts only that account. */
enum gz_err robot_account_count(struct db *db, struct bytes system, struct bytes name,
                                uint64_t *total, uint64_t *usable);
/* Releases the accounts that the robot has reserved in all systems but except_system, which may be
 * empty. */
enum gz_err robot_account_release_reservations(struct db *db, struct bytes robot,
                                               struct bytes except_system);
typedef enum gz_err (*robot_account_visitor)(void *ctx, const struct robot_account *a);
enum gz_err robot_account_list(struct db *db, robot_account_visitor visit, void *ctx);

struct robot_website_permission {
    char system[ROBOT_SYSTEM_MAX + 1], permit_reference[ROBOT_TEXT_MAX + 1],
        entered_by[ROBOT_TEXT_MAX + 1];
    /* The daily hours in which robots may use the website, in minutes since midnight, Beijing
     * time. */
    int      from_minute, until_minute;
    /* True if robots may use the court's website every day, false if only on working days. */
    bool     is_every_day;
    uint64_t visits_per_hour;
    int64_t  at_ms;
};
enum gz_err robot_website_permission_put(struct db *db, const struct robot_website_permission *p);
enum gz_err robot_website_permission_remove(struct db *db, struct bytes system);
enum gz_err robot_website_permission_get(struct db *db, struct bytes system,
                                         struct robot_website_permission *out);
/* Records a robot's visit to a website, to enforce the permitted visits per hour. Requires a
 * transaction. */
enum gz_err record_robot_visit_to_website(struct db *db, struct bytes system, int64_t now_ms);
/* Counts the robots' visits to a website since since_ms. Only the last 24 hours are kept. */
enum gz_err count_robot_visits_to_website(struct db *db, struct bytes system, int64_t since_ms,
                                          uint64_t *out);

struct robot_heartbeat {
    /* The robot's name, and the browser that it last started. When storing, an empty browser leaves
     * the previous one unchanged. */
    struct bytes name, browser;
    int64_t      seen_ms;
};
/* Records a robot's heartbeat. To avoid a disk sync for every heartbeat, the row changes at most
 * every ten seconds, unless the browser has changed. */
enum gz_err robot_heartbeat_put(struct db *db, const struct robot_heartbeat *r);
typedef enum gz_err (*robot_last_contact_visitor)(void *ctx, const struct robot_heartbeat *r);
enum gz_err robot_heartbeat_list(struct db *db, int64_t since_ms, robot_last_contact_visitor visit,
                                 void *ctx);
