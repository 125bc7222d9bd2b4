app_sources += files('input_form.c', 'judgment_orders_form.c', 'judgment_orders_form_read.c')
