/* The property (财产线索) that an application for enforcement names: the leads that are left
 * (outstanding_orders.h), and what the officer adds.
 * LAW 最高人民法院关于民事执行中财产调查若干问题的规定#2 */
#pragma once
#include "app/litigation/motion/kinds/motion_builder.h"

#define PROPERTY_FACT "财产" /* The key under which a draft watches the lines. */

/* Adds the leads of the loan, whose debt has been read, to those that `d` keeps in its kind_data,
 * which has one for each thing. */
enum gz_err enforcement_property_add_loan(struct motion_builder       *d,
                                          const struct motion_builder *loan);
/* Watches the lines of all loans for changes, and asks for further ones. `end` is the event that
 * has ended an enforcement which is to be resumed, or NULL. */
enum gz_err enforcement_property_ask(struct motion_builder *d, const struct loan_event *end);
/* Tells the reviewer of the things that the application leaves out. */
void        enforcement_property_warn(struct motion_builder *d);
/* Returns all lines as a new array. */
json_t     *enforcement_property_lines(const struct motion_builder *d);
