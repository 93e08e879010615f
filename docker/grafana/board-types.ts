// The type of usher.json, for check-types.
import type * as schema from '@grafana/schema';
import type * as stat from '@grafana/schema/dist/esm/raw/composable/stat/panelcfg/x/StatPanelCfg_types.gen';
import type * as table from '@grafana/schema/dist/esm/raw/composable/table/panelcfg/x/TablePanelCfg_types.gen';
import type * as series from '@grafana/schema/dist/esm/raw/composable/timeseries/panelcfg/x/TimeSeriesPanelCfg_types.gen';

// JSON has the values of enums, not their members.
type Plain<T> = T extends string ? `${T}` : T extends number ? number : T extends object ? { [K in keyof T]: Plain<T[K]> } : T;

// The schema leaves queries to the data source. These are the keys of Prometheus' that the board uses.
type Query = { refId: string; expr: string; legendFormat?: string; instant?: boolean; range: boolean; format?: 'table' };
type Annotation = schema.AnnotationQuery & { expr: string; titleFormat: string };

type Panel<Type, Options, Custom> = Omit<schema.Panel, 'type' | 'options' | 'targets' | 'fieldConfig'> & {
  type: Type;
  description: string;
  targets: Query[];
  options: Partial<Options>;
  fieldConfig: Omit<schema.FieldConfigSource, 'defaults'> & {
    defaults: Omit<schema.FieldConfig, 'custom'> & { custom?: Partial<Custom> };
  };
};

type Board = Plain<
  Omit<schema.Dashboard, 'panels' | 'annotations'> & {
    annotations: { list: Annotation[] };
    panels: (
      | schema.RowPanel
      | Panel<'stat', stat.Options, never>
      | Panel<'table', table.Options, table.FieldConfig>
      | Panel<'timeseries', series.Options, series.FieldConfig>
    )[];
  }
>;

